using System.Runtime.Versioning;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;
using Xunit;

namespace SimGraph.Tests.Hosting.Compose;

/// <summary>Services of official images. Scripts that only print a version stand for the installed servers.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class ComposeImageTests : IDisposable
{
    private const string Postgres = "image: postgres:96, environment: { POSTGRES_PASSWORD: p }";

    private readonly ComposeFolder _folder = new();

    public ComposeImageTests()
    {
        Install("96/postgres", "postgres (PostgreSQL) 96.4 (Debian 96.4-1)");
        Install("96/psql", string.Empty);
        Install("98/postgres", "postgres (PostgreSQL) 98beta1");
        Install("98/redis-server", "Redis server v=98.0.15 sha=00000000:0");
        Install("98/valkey-server", "Valkey server v=98.1.0 sha=00000000:0");
        Install("98/nats-server", "nats-server: v98.9.10");
        _folder.Variables["PATH"] = $"{_folder.PathOf("98")}:{_folder.PathOf("96")}";
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("postgres:96", "PostgreSQL 96.4 (96/postgres) for postgres:96")]
    [InlineData("docker.io/library/postgres:96.1-alpine3.19",
        "PostgreSQL 96.4 (96/postgres) for docker.io/library/postgres:96.1-alpine3.19")]
    [InlineData("postgres:95", "PostgreSQL 96.4 (96/postgres), because version 95 of postgres:95 is not installed")]
    [InlineData("postgres:99", "PostgreSQL 98.0 (98/postgres), because version 99 of postgres:99 is not installed")]
    [InlineData("postgres:latest", "PostgreSQL 98.0 (98/postgres) for postgres:latest")]
    [InlineData("redis@sha256:0123", "Redis 98.0.15 (98/redis-server) for redis@sha256:0123")]
    [InlineData("mirror:5000/library/nats:alpine", "NATS 98.9.10 (98/nats-server) for mirror:5000/library/nats:alpine")]
    [InlineData("mirror.example/hub/postgres:96", "PostgreSQL 96.4 (96/postgres) for mirror.example/hub/postgres:96")]
    public void The_tag_selects_the_installed_version(string image, string expected) =>
        Assert.Equal(expected, _folder.Shorten(InstalledServer.Find(image, _folder.Variables.GetValueOrDefault)!.Describe(image)));

    [Theory]
    [InlineData("bitnami/redis:7")]
    [InlineData("bitnami/valkey")]
    [InlineData("postgres-exporter")]
    [InlineData("docker.io/bitnami/redis")]
    [InlineData("example.com/hub/postgres/exporter")]
    public void Other_images_have_no_preset(string image) => Assert.Null(Preset.Of(image));

    [Theory]
    [InlineData(Postgres, "postgres -c unix_socket_directories=")]
    [InlineData(Postgres + ", command: postgres -c fsync=off", "postgres -c fsync=off -c unix_socket_directories=")]
    [InlineData(Postgres + ", entrypoint: docker-entrypoint.sh, command: -N 5", "postgres -N 5 -c unix_socket_directories=")]
    [InlineData("image: redis, command: --appendonly yes", "redis-server --appendonly yes --protected-mode no")]
    [InlineData("image: redis, command: /r.conf, volumes: [./r.conf:/r.conf]", "redis-server /r.conf")]
    [InlineData("image: redis, command: [sh, -c, 'a; redis-server \"x;y\" 2>&1']",
        "sh -c a; exec redis-server \"x;y\" 2>&1 '--protected-mode' 'no' ")]
    [InlineData("image: redis, command: [sh, -c, 'redis-server & wait']", "sh -c redis-server  '--protected-mode' 'no' & wait")]
    [InlineData("image: valkey/valkey, command: redis-server --port 1", "valkey-server --port 1 --protected-mode no")]
    [InlineData("image: nats", "nats-server --http_port 8222")]
    [InlineData("image: nats, command: -js", "nats-server -js")]
    [InlineData("image: nats, command: -c nats-server.conf -js", "nats-server --http_port 8222 -js")]
    [InlineData("image: nats, volumes: [./r.conf:/nats-server.conf]", "nats-server --config /nats-server.conf")]
    public void The_command_becomes_that_of_the_installed_server(string keys, string expected)
    {
        _folder.Write("r.conf", "protected-mode yes");
        HostedService service = Db(keys);
        HostedProgram program = Preset.OfServer(service)!.Configure(service, service.Program);
        Assert.Equal(expected, string.Join(' ', program.Arguments.Prepend(Path.GetFileName(program.Path))));
    }

    [Theory]
    [InlineData(Postgres, "postgres://localhost", 2)]
    [InlineData(Postgres + ", stop_signal: SIGQUIT, healthcheck: { test: [CMD, pg_isready] }", "postgres://localhost", 3)]
    [InlineData("image: redis, stop_signal: 10, healthcheck: { test: 'redis-cli -a x ping | grep PONG' }", "redis://localhost", 10)]
    [InlineData("image: valkey/valkey, healthcheck: { test: 'valkey-cli ping' }", "valkey://localhost", 15)]
    [InlineData("image: nats, healthcheck: { test: 'curl -f localhost:8222/healthz' }", "http://localhost:8222/healthz", 15)]
    [InlineData("image: postgres:96, command: psql -h other", null, 15)]
    [InlineData(Postgres + ", entrypoint: [sh, -c, 'docker-entrypoint.sh \"$$@\"', --], command: -N 5", "postgres://localhost", 2)]
    [InlineData(Postgres + ", entrypoint: [sh, -c, 'docker-entrypoint.sh \"$$@\"', --], command: psql", null, 15)]
    public void A_server_has_the_health_check_and_the_stop_signal_of_its_image(string keys, string? health, int signal)
    {
        HostedService service = Db(keys);
        Assert.Equal((health, signal), (service.Health?.Address, service.StopSignal));
    }

    [Theory]
    [InlineData("image: postgres:96", "has no password, so its image refuses to start: set POSTGRES_PASSWORD")]
    [InlineData("image: postgres:96, environment: [POSTGRES_PASSWORD=p, POSTGRES_PASSWORD_FILE=/p]", "sets both POSTGRES_PASSWORD and")]
    [InlineData("image: postgres:96, environment: [POSTGRES_PASSWORD_FILE=/p]", "has no file /p, which POSTGRES_PASSWORD_FILE names")]
    [InlineData("image: redis, command: no-such-program", "runs 'no-such-program', which is neither Redis nor another installed program")]
    [InlineData("image: redis, stop_signal: SIGFOO", "a signal, such as SIGINT")]
    [InlineData("image: redis, x-simgraph: { standby-of: test }", "both must be servers of the image postgres")]
    [InlineData(Postgres + ", x-simgraph: { standby-of: db }", "that is a standby itself")]
    [InlineData(Postgres + ", entrypoint: [bash, -c, 'source docker-entrypoint.sh; _main']", "which only the image itself can do")]
    public void What_the_image_would_refuse_is_an_error_with_its_line(string keys, string expected)
    {
        string error = _folder.ErrorOf(() => Db(keys));
        Assert.Contains("1.yaml:1: ", error, StringComparison.Ordinal);
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_a_standby_can_be_promoted()
    {
        const string Services = $$"""services: { db: { {{Postgres}} }, next: { image: postgres:96, x-simgraph: { standby-of: db } } }""";
        HostedSystem system = _folder.Load(Services, "x-simgraph: { script: [{ promote: next }] }");
        Assert.Equal(("db", StepAction.Promote), (system.Services[^1].StandbyOf, system.Scripts[0].Steps[0].Action));
        Assert.EndsWith(
            "it must name one replica of a PostgreSQL standby",
            _folder.ErrorOf(() => _folder.Load(Services, "x-simgraph: { script: [{ promote: db }] }")), StringComparison.Ordinal);
    }

    [Fact]
    public void Another_image_is_replaced_by_a_preset_or_by_any_installed_program()
    {
        HostedSystem system = _folder.Load("""
            services: { cache: { image: valkey/valkey }, other: { image: other, command: old } }
            x-simgraph: { replace: { cache: { image: redis }, other: { build: /bin/sleep, command: "5" } } }
            """);
        Assert.Equal(
            ["98/redis-server", "/bin/sleep 5"],
            system.Services.Skip(1).Select(one => _folder.Shorten(string.Join(' ', one.Program.Arguments.Prepend(one.Program.Path)))));
    }

    [Fact]
    public void A_related_server_is_proposed_only_if_it_accepts_the_settings()
    {
        _folder.Write("db/Dockerfile", "FROM postgres:96");
        _folder.Write("compose.yaml", """
            services:
              derived: { build: db, environment: { POSTGRES_PASSWORD: p } }
              cache: { image: redis/redis-stack }
              no-password: { image: timescale/timescaledb }
              own-command: { image: valkey/valkey, command: no-such-program }
            """);
        Assert.Equal(
            [("derived", "postgres:96"), ("cache", "redis"), ("workload", null)],
            _folder.LoadAsProposed("compose.yaml").Services.Select(static service => (service.Name, service.Image)));
    }

    [Fact]
    public void The_log_of_a_server_does_not_displace_the_output_of_other_services()
    {
        var lines = new LastLines(SystemPlan.Of(_folder.Load($"services: {{ db: {{ {Postgres} }} }}"), new HostedPlan()));
        lines.Add("1.0 test | mine db | too");
        Enumerable.Range(0, 100).ToList().ForEach(number => lines.Add($"2.0 db | {number}"));
        Assert.Equal(["1.0 test | mine db | too", .. Enumerable.Range(95, 5).Select(static number => $"2.0 db | {number}")], lines.Lines);
    }

    private HostedService Db(string keys) => _folder.Load($"services: {{ db: {{ {keys} }} }}").Services[^1];

    private void Install(string name, string version)
    {
        _folder.Write(name, $"#!/bin/sh\necho '{version}'\n");
        File.SetUnixFileMode(_folder.PathOf(name), UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }
}
