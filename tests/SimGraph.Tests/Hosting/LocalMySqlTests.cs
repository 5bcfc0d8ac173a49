using System.Text;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Rules.Protocols.MySql;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class LocalMySqlTests
{
    private static ILocalServer Server => KnownServer.All.Single(static server => server.Local?.Port == 3306).Local!;

    [Theory]
    [InlineData("sh`op", "create database if not exists `sh``op`")]
    [InlineData("mysql", null)]
    [InlineData("", null)]
    public void A_login_needs_its_database(string database, string? need)
    {
        byte[] head = new byte[MySqlPackets.LoginHeadBytes];
        BitConverter.GetBytes(MySqlPackets.Version41 | MySqlPackets.WithDatabase).CopyTo(head, 0);

        Assert.Equal(need, Server.DatabaseOf(MySqlPackets.Create(1, [.. head, .. Encoding.UTF8.GetBytes($"ann\0\0{database}\0")]))?.Need);
    }

    [Fact]
    public void The_databases_that_a_test_manages_are_recognized() => Assert.Equal(
        [("a b", false), ("Shop", true)],
        Server.DatabaseChangesIn(MySqlPackets.Create(0, [MySqlPackets.Query, .. "DROP DATABASE IF EXISTS `a b`; CREATE SCHEMA Shop"u8])));

    [Theory]
    [InlineData("mysql:8.4")]
    [InlineData("mariadb:11")]
    public void The_installed_server_stands_in_for_no_official_image(string image) => Assert.Null(Preset.Of(image));
}
