using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Npgsql;
using StackExchange.Redis;
using Xunit;
using static SimGraph.DatabaseTests.SqlRoute;

namespace SimGraph.DatabaseTests;

/// <summary>Tests whose servers nothing describes.</summary>
public sealed class LocalhostTests
{
    private const string Club = "Host=localhost;Port=5433;Database=Club's;Username=Ada;Password=any;Pooling=false";
    private const string Maintenance = $"{Club};Database=postgres";

    [Fact]
    public async Task Gets_its_users_and_databases()
    {
        const string Check = "select 1 / (current_user = 'Ada' and current_database() = 'Club''s')::int";
        await Task.WhenAll(Task.Run(() => ExecuteAsync(Club, Check)), Task.Run(() => ExecuteAsync(Club, Check)));

        await ExecuteAsync("Host=127.0.0.1;Port=5433;Username=bob", "drop database \"Club's\"");

        PostgresException missing = await Assert.ThrowsAsync<PostgresException>(() => ExecuteAsync(Club, Check));
        Assert.Equal(PostgresErrorCodes.InvalidCatalogName, missing.SqlState);

        await ExecuteAsync(Maintenance, "DROP DATABASE IF EXISTS Unused");
        await Assert.ThrowsAsync<PostgresException>(() => ExecuteAsync($"{Club};Database=unused", "select 1"));
    }

    [Fact]
    public async Task Creates_its_tables_after_a_failed_login()
    {
        string name = $"Club-{Guid.NewGuid()}";
        string own = $"{Club};Database={name}";
        if (await Record.ExceptionAsync(() => ExecuteAsync(own, "select 1")) is PostgresException)
        {
            await ExecuteAsync(Maintenance, $"create database \"{name}\"");
            await ExecuteAsync(own, "create table members (id int)");
        }

        await ExecuteAsync(own, "select from members");
    }

    [Fact]
    public async Task Returns_early_without_its_database()
    {
        if (await Record.ExceptionAsync(() => ExecuteAsync(Club, "select 1")) is null)
        {
            await ExecuteAsync(Club, "select 1 / 0");
        }
    }

    [Fact]
    public async Task Fails_with_the_name_of_an_image()
    {
        await ExecuteAsync(Maintenance, "select 1");
        Assert.Fail("mcr.microsoft.com/mssql/server");
    }

    [Fact]
    public async Task Expects_one_server_and_one_refusal()
    {
        await ExecuteAsync(Club, "select 1");

        NpgsqlException failure = await Assert.ThrowsAsync<NpgsqlException>(() => ExecuteAsync($"{Club};Port=5999", "select 1"));

        Assert.Equal(SocketError.ConnectionRefused, Assert.IsType<SocketException>(failure.InnerException).SocketErrorCode);
    }

    [Theory]
    [InlineData("localhost")]
    [InlineData("localhost:6400,password=one,protocol=resp2")]
    [InlineData("localhost:6400,user=ada,password=two,protocol=resp3")]
    public async Task Gets_redis(string address)
    {
        await using ConnectionMultiplexer redis = await ConnectionMultiplexer.ConnectAsync(address);

        Assert.Equal(1, await redis.GetDatabase().StringIncrementAsync(address));
    }

    [Fact]
    public async Task Races_with_its_own_listener()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 6379);
        using var client = new TcpClient();
        Task listening = Task.Run(listener.Start);
        await Task.Yield();

        Exception? refusal = await Record.ExceptionAsync(() => client.ConnectAsync(IPAddress.Loopback, 6379));

        await listening;
        Assert.True(refusal is not null || listener.Server.Poll(TimeSpan.FromSeconds(1), SelectMode.SelectRead));
    }

    [Fact]
    public async Task Needs_another_server()
    {
        using var client = new TcpClient();
        await client.ConnectAsync("localhost", 27017);
    }

    [Fact]
    public void Needs_a_process() => Process.Start("/bin/true").Dispose();
}
