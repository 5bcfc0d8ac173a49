using System.IO.Compression;
using System.Text.RegularExpressions;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The installed PostgreSQL, Redis and NATS in place of their official images. The tests share the result of one initdb.</summary>
public sealed class PresetTests : IDisposable
{
    private static readonly string Clients = BuiltPrograms.Of("tests/Programs/DatabaseClients", "SimGraph.DatabaseClients");

    private readonly TemporaryFolder _folder = new();
    private readonly PatchingFixture _fixture;

    public PresetTests(PatchingFixture fixture)
    {
        _fixture = fixture;
        foreach (string image in (string[])["postgres", "redis", "nats"])
        {
            InstalledPrograms.RequireServer(image);
        }
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Images_honour_their_variables_scripts_commands_and_health_checks()
    {
        Write("password", "it's secret\n");
        Write("redis.conf", "port 7000\nmaxmemory 5mb\n");
        Write("init/1.sql", "create table steps (name text); insert into steps values ('sql');");
        Write("init/3.sh", "psql -U \"$POSTGRES_USER\" -d \"$POSTGRES_DB\" -c \"insert into steps values ('$STEP')\"");
        Write("init/4.sh", """
            "${psql[@]}" <<< "insert into steps values ('array')"
            psql -h /var/run/postgresql -U postgres shop -c "insert into steps values ('socket' collate \"en_US.utf8\")"
            docker_process_sql -c "create collation english (locale = 'en_US.UTF-8')"
            """);
        Write("wrapper.sh", "exec docker-entrypoint.sh \"$@\" -c cluster_name=wrapped");
        Write("init/notes.txt", "is not a script");
        await using (var packed = new GZipStream(File.Create(Path.Join(_folder.Path, "init/2.sql.gz")), CompressionMode.Compress))
        {
            packed.Write("insert into steps values ('gz');"u8);
        }

        Write("client.sh", """
            psql -h db -U postgres -At shop -c "select string_agg(name, ' ') from steps" -c "show work_mem" -c "show data_directory"
            psql -h db -U postgres -Atc "select 'apple' < 'Banana', current_setting('cluster_name')"
            PGPASSWORD=wrong psql -h db -U postgres -c "select 1" 2> /dev/null || echo refused
            redis-cli -h cache -p 7000 config get maxmemory maxclients dir | sort | tr '\n' ' '; echo
            exec 3<> /dev/tcp/bus/4222; head -n 1 <&3 | grep -o '"jetstream":true'
            """);
        HostedSystem system = Load("""
            services:
              db:
                image: docker.io/library/postgres:15.4-bookworm
                entrypoint: bash /wrapper.sh
                command: -c work_mem=7MB
                environment: { POSTGRES_DB: shop, POSTGRES_PASSWORD_FILE: /run/secrets/password, PGDATA: /data/pg, STEP: sh }
                secrets: [password]
                volumes: [./init:/docker-entrypoint-initdb.d, data:/data, ./wrapper.sh:/wrapper.sh]
                healthcheck: { test: [CMD-SHELL, pg_isready -U postgres], interval: 10s }
              cache:
                image: redis:7
                command: sh -c 'echo 77 > /tmp/preset-tests-limit && redis-server /etc/r.conf --maxclients $$(cat /tmp/preset-tests-limit)'
                volumes: [./redis.conf:/etc/r.conf:ro]
                healthcheck: { test: [CMD, redis-cli, -p, "7000", ping] }
              bus:
                image: nats:2
                command: -js -m 8222
                healthcheck: { test: wget -q --spider http://localhost:8222/healthz }
              client:
                image: postgres:15
                command: bash /client.sh
                environment: { PGPASSWORD: it's secret }
                volumes: [./client.sh:/client.sh]
            secrets: { password: { file: ./password } }
            volumes: { data: {} }
            x-simgraph: { workload: client, faults: [], forbidden-output: ["LOG:", "FATAL:"] }
            """);
        string output = await WorldOf(system).RunAsync(1, TestContext.Current.CancellationToken);
        Assert.Equal(
            [
                "sql gz sh array socket", "7MB", "/data/pg", "t|wrapped", "refused", "/data 5242880 77 dir maxclients maxmemory ",
                "\"jetstream\":true",
            ],
            LinesOf("client", output));
        Assert.Contains("received fast shutdown request", output, StringComparison.Ordinal);
        Assert.Contains("ready to exit", output, StringComparison.Ordinal);

        IScenario scenario = new HostedScenario(SystemPlan.Of(system, new HostedPlan()));
        Assert.Matches(
            @"^bus: NATS [0-9.]+, cache: Redis [0-9.]+, client: PostgreSQL [0-9.]+, db: PostgreSQL [0-9.]+$",
            string.Join(", ", PresetServices.ServersIn(scenario.Build)));
    }

    [Fact, Nightly("hosting")]
    public async Task The_login_method_is_the_default_of_the_server_unless_a_variable_names_it()
    {
        Write("client.sh", """
            for host in old named; do
                psql -h $host -U postgres -Atc "select auth_method from pg_hba_file_rules where address = 'all'"
            done
            """);
        HostedSystem system = Load("""
            services:
              old:
                image: postgres:15
                command: -c password_encryption=md5
                environment: { POSTGRES_PASSWORD: secret }
              named:
                image: postgres:15
                command: -c password_encryption=md5
                environment: { POSTGRES_PASSWORD: secret, POSTGRES_HOST_AUTH_METHOD: scram-sha-256 }
              client:
                image: postgres:15
                command: bash /client.sh
                environment: { PGPASSWORD: secret }
                volumes: [./client.sh:/client.sh]
            x-simgraph: { workload: client, faults: [] }
            """);
        Assert.Equal(["md5", "scram-sha-256"], LinesOf("client", await WorldOf(system).RunAsync(1, TestContext.Current.CancellationToken)));
    }

    [Fact]
    public async Task Printed_bytes_that_are_not_text_stay_different()
    {
        var system = new HostedSystem([Shell(@"printf 'caf\351 caf\350\n'")], "client") { RandomFaults = [] };
        Assert.Equal([@"caf\xE9 caf\xE8"], LinesOf("client", await WorldOf(system).RunAsync(1, TestContext.Current.CancellationToken)));
    }

    [Fact]
    public async Task A_failing_init_script_is_a_usage_error_with_the_message_of_the_server()
    {
        HostedService db = HostedService.PostgreSql("db", initScripts: Write("bad.sql", "select 1;\nselect * from missing;"), version: 15);
        UsageException error = await Assert.ThrowsAsync<UsageException>(
            () => WorldOf(new HostedSystem([db, Shell("true")], "client")).RunAsync(1, TestContext.Current.CancellationToken));
        Assert.StartsWith("the init scripts of 'db' failed:", error.Message, StringComparison.Ordinal);
        Assert.Contains("bad.sql:2: ERROR:  relation \"missing\" does not exist", error.Message, StringComparison.Ordinal);
    }

    [Fact, Nightly("hosting")]
    public async Task A_failover_loses_acknowledged_commits_unless_the_standby_is_synchronous()
    {
        HostedService Server(string name, params string[] arguments) => HostedService.PostgreSql(name, arguments, version: 15);
        HostedScript Failover(string primary, string standby) => new(
            new HostedStep(StepAction.Fault, primary) { Fault = MachineFaultKind.Partition, Others = [standby], Delay = Seconds(1) },
            new HostedStep(StepAction.Fault, primary) { Fault = MachineFaultKind.PowerLoss, Delay = Seconds(1) },
            new HostedStep(StepAction.Promote, standby));
        HostedService[] services =
        [
            Server("a"), Server("a2") with { StandbyOf = "a" },
            Server("s", "-c", "synchronous_standby_names=s2"), Server("s2") with { StandbyOf = "s" },
            new("client", new HostedProgram(Clients, "failover", "a,a2", "s,s2")) { MayLeak = true },
        ];
        var system = new HostedSystem(services, "client") { RandomFaults = [], Scripts = [Failover("a", "a2"), Failover("s", "s2")] };
        string output = await WorldOf(system).RunAsync(1, TestContext.Current.CancellationToken);
        Assert.Matches("a,a2 has lost [1-9][0-9]* acknowledged rows, and is on timeline 2", output);
        Assert.Contains("s,s2 has lost 0 acknowledged rows, and is on timeline 2", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Servers_are_repaired_after_a_power_loss_and_restarted_after_disk_errors()
    {
        // At its second start, each server finds the damage that only some seeds would cause.
        static HostedService Damaged(HostedService service, string damage, string server) => service with
        {
            Program = service.Program with
            {
                Path = "/bin/sh",
                Arguments = ["-c", $"[ -d /first ] && mkdir /second && {damage}; mkdir -p /first; {server}"],
            },
        };
        HostedService[] services =
        [
            Damaged(HostedService.PostgreSql("db", version: 15), ": > $PGDATA/postmaster.pid", "postgres"),
            Damaged(
                HostedService.Redis("cache"), "printf 'torn\\n' >> appendonlydir/appendonly.aof.1.incr.aof",
                "redis-server --appendonly yes --appendfsync always"),
            Shell("""
                export PGHOST=db PGUSER=postgres
                redis-cli -h cache set key kept; psql -qc "create table t as select 'kept'"
                sleep 1.5
                until psql -Atc "table t" 2> /dev/null; do sleep 0.5; done
                redis-cli -h cache get key
                """),
        ];
        static HostedStep Fault(double delay, MachineFaultKind kind, double? duration, params string[] targets) =>
            new(StepAction.Fault, targets) { Fault = kind, Delay = Seconds(delay), Duration = duration is { } time ? Seconds(time) : null };
        var heal = new HostedStep(StepAction.Heal) { Delay = Seconds(0.05) };
        var script = new HostedScript(
            Fault(0.3, MachineFaultKind.PowerLoss, 0, "db", "cache"),
            Fault(0.4, MachineFaultKind.DiskFull, null, "db"), Fault(0, MachineFaultKind.Crash, 0, "db"), heal,
            Fault(0.4, MachineFaultKind.Crash, 0, "db"),
            Fault(0, MachineFaultKind.ReadError, null, "db") with { After = new HostedEvent("write", "db") }, heal);
        HostedWorld world = WorldOf(new HostedSystem(services, "client") { RandomFaults = [], Scripts = [script] });
        string output = await world.RunAsync(1, TestContext.Current.CancellationToken);
        Assert.Equal(["OK", "kept", "kept"], LinesOf("client", output));
        Assert.Equal(
            [
                "exit of cache with code 1, repaired with `echo y | redis-check-aof --fix '/data/appendonlydir/appendonly.aof.manifest'`",
                "exit of db with code 1, caused by disk full of db",
                "exit of db with code 1, repaired with `rm -f \"$PGDATA/postmaster.pid\"`",
                "exit of db with code 134, caused by disk read-error of db",
            ],
            world.ToleratedExceptions.Select(static one => one.Key).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_server_that_refuses_to_start_is_reported_as_its_own_failure()
    {
        var system = new HostedSystem([HostedService.Redis("cache", ["--no-such-option", "1"]), Shell("true")], "client");
        HostedViolationException failure = await Assert.ThrowsAsync<HostedViolationException>(
            () => WorldOf(system).RunAsync(1, TestContext.Current.CancellationToken));
        Assert.Equal(RunningServer.Failure, failure.Violation);
        Assert.Contains("the Redis server on cache ended with exit code 1", failure.Message, StringComparison.Ordinal);
        Assert.Contains("no-such-option", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_server_may_wait_for_its_own_timeout_when_it_stops_but_not_forever()
    {
        Task<string> RunAsync(int stopSeconds)
        {
            HostedService cache = HostedService.Redis("cache");
            string script = $"trap 'sleep {stopSeconds}; kill $!; wait; exit 0' TERM; redis-server & wait";
            cache = cache with { Program = cache.Program with { Path = "/bin/sh", Arguments = ["-c", script] } };
            var system = new HostedSystem([cache, Shell("true")], "client") { RandomFaults = [] };
            return WorldOf(system).RunAsync(1, TestContext.Current.CancellationToken);
        }

        Assert.Contains("ready to exit", await RunAsync(stopSeconds: 60), StringComparison.Ordinal);
        HostedViolationException failure = await Assert.ThrowsAsync<HostedViolationException>(() => RunAsync(stopSeconds: 100));
        Assert.Contains("did not stop", failure.Message, StringComparison.Ordinal);
    }

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    private static IEnumerable<string> LinesOf(string machine, string output) =>
        Regex.Matches(output, $" {machine} [|] (.*)").Select(static line => line.Groups[1].Value);

    private static HostedService Shell(string script) =>
        new("client", new HostedProgram("/bin/sh", "-c", script)) { Image = "postgres:15" };

    private HostedWorld WorldOf(HostedSystem system) => new(system) { Runtime = _fixture.Runtime, Profile = Profiles.Performance };

    private HostedSystem Load(string text) => HostedSystem.Load(Write("compose.yaml", text));

    private string Write(string name, string text)
    {
        string path = Path.Join(_folder.Path, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
        return path;
    }
}
