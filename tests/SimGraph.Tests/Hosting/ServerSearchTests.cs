using SimGraph.Hosting;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Tests.Hosting.Compose;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Scripts that only print a version stand for the installed servers. ApplicationTests uses real ones.</summary>
[LinuxOnly("installed servers")]
public sealed class ServerSearchTests : IDisposable
{
    private const string Broken = "echo \"$0: error while loading shared libraries: libicu.so\" >&2; exit 127";

    private readonly ComposeFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("postgres:96-alpine3.21", "PostgreSQL 96.1")]
    [InlineData("pgvector/pgvector:pg96", "PostgreSQL 96.2")]
    [InlineData("mirror.example/hub/pgvector/pgvector:0.8.0-pg97-trixie", "PostgreSQL 97.1")]
    [InlineData("docker.io/postgis/postgis:96-3.5-alpine", "PostgreSQL 97.1")]
    public void The_server_has_the_extension_and_if_possible_the_version(string image, string expected)
    {
        Install("a/bin/postgres", "echo 96.1");
        Install("b/bin/postgres", "echo 96.2");
        Install("usr/lib/postgresql/97/bin/postgres", "echo 97.1");
        _folder.Write("b/share/extension/vector.control", "default_version = '0.8.0'");
        _folder.Write("usr/share/postgresql/97/extension/vector.control", "default_version = '0.8.0'");
        _folder.Write("usr/share/postgresql/97/extension/postgis.control", "default_version = '3.5.1'");
        string[] environments = ["removed", "a", "b", "usr/lib/postgresql/97"];
        _folder.Write(".conda/environments.txt", string.Join('\n', environments.Select(_folder.PathOf)));

        Assert.Equal(expected, InstalledServer.Find(image, name => name == "HOME" ? _folder.PathOf(".") : null)?.Name);
    }

    [Theory]
    [InlineData("redis:7.4.1-alpine", "Redis 7.4.2")]
    [InlineData("redis:7", "Redis 7.0.15")]
    [InlineData("redis:8", "Redis 7.4.2")]
    public void Valkey_stands_in_for_redis_only_if_there_is_no_redis(string image, string expected)
    {
        string valkey = Install("a/redis-server", "echo Valkey server v=8.1.0");
        string older = Install("b/redis-server", "echo Redis server v=7.0.15");
        string newer = Install("c/redis-server", "echo Redis server v=7.4.2");

        Assert.Equal(expected, new ServerSearch(image, [valkey, older, newer]).Require().Name);
        Assert.Equal("Valkey 8.1.0", new ServerSearch(image, [valkey]).Require().Name);
    }

    [Theory]
    [InlineData("postgres:16.4-alpine", "postgresql=16")]
    [InlineData("pgvector/pgvector:0.8.0-pg17", "postgresql=17 pgvector")]
    [InlineData("postgis/postgis", "postgresql postgis")]
    [InlineData("valkey/valkey:8.1.3-alpine", "valkey-server=8.1")]
    public void A_missing_server_has_a_command_without_root(string image, string packages) =>
        Assert.EndsWith($"-c conda-forge {packages}`", new ServerSearch(image, []).Problem, StringComparison.Ordinal);

    [Theory]
    [InlineData("postgres")]
    [InlineData("psql")]
    public void A_server_that_cannot_start_is_an_error_unless_another_can_be_chosen(string program)
    {
        string path = Install("a/postgres", "echo 96.1");
        string broken = Install($"a/{program}", Broken);
        var service = new HostedService("db", new HostedProgram(path)) { Image = "postgres:96" };

        string message = Assert.Throws<BrokenServerException>(() => InstalledServer.Of(service)).Message;

        Assert.Contains($"{broken} does not run on this machine (error while loading", message, StringComparison.Ordinal);
        Assert.Equal("PostgreSQL 95.1", new ServerSearch(service.Image, [path, Install("b/postgres", "echo 95.1")]).Require().Name);
    }

    // A file that this process has written may still be open in a child that another test starts, and then cannot be executed.
    private string Install(string name, string script)
    {
        _folder.Write("script", $"#!/bin/sh\n{script}\n");
        Assert.Equal(0, ToolProcess.Run("install", ["-D", "script", name], _folder.PathOf("."), CancellationToken.None).ExitCode);
        return _folder.PathOf(name);
    }
}
