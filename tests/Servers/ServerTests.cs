using System.Diagnostics;
using System.Formats.Tar;
using System.Text.RegularExpressions;
using Npgsql;
using SimGraph.Hosting;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Hosting.Images;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Servers;

/// <summary>A scenario adds a real server with one line.</summary>
[Collection(ServerRuns.Collection)]
public sealed class ServerTests
{
    private static readonly TimeSpan FaultTime = TimeSpan.FromSeconds(3);

    private static HostedService DurableRedis => HostedService.Redis("cache", ["--appendonly", "yes", "--appendfsync", "always"]);

    [Fact]
    public void PostgreSql_serves_a_client_and_survives_a_power_loss() => ServerRuns.Passing(static async (world, _) =>
    {
        ServiceMachine db = await world.AddAsync(
            HostedService.PostgreSql("db", environment: new Dictionary<string, string> { ["POSTGRES_PASSWORD"] = "a;secret" }));
        await db.QueryAsync("create table notes (id int, text text)");
        await using var connection = new NpgsqlConnection(db.ConnectionString);
        await connection.OpenAsync();
        await using var insert = new NpgsqlCommand("insert into notes values (1, 'kept')", connection);
        await insert.ExecuteNonQueryAsync();

        db.Machine.PowerLoss();
        db.Machine.Restart();

        Assert.Equal("1|kept", await db.QueryAsync("select * from notes"));
        IOException failure = await Assert.ThrowsAsync<IOException>(() => db.QueryAsync("select * from missing"));
        Assert.Contains("\"missing\" does not exist", failure.Message, StringComparison.Ordinal);
    });

    [Fact]
    public void Runs_under_faults_repeat_in_parallel_and_leave_no_process()
    {
        static ulong Run(int seed) =>
            ServerRuns.Passing(static (world, harness) => CountAsync(world, harness, DurableRedis), (ulong)seed).Hash;

        Assert.Equal(Enumerable.Range(1, 4).Select(Run), Enumerable.Range(1, 4).AsParallel().AsOrdered().Select(Run));
        Assert.Empty(ServerRuns.Children());
    }

    [Fact]
    [Nightly("databases")]
    public void A_failure_is_shrunk_and_its_recording_names_the_server()
    {
        static Task ForgetAsync(World world, IPlatform harness) => CountAsync(world, harness, HostedService.Redis("cache"));
        ServerRuns.Require();
        var options = new SimulationTestOptions { Seeds = 5, ShrinkTime = TimeSpan.FromDays(1), RepeatsInNewProcess = false };

        var failure = Assert.Throws<SimulationFailedException>(() => SimulationTest.Run(ForgetAsync, options: options));

        var artifact = RunArtifact.Load(Regex.Match(failure.Message, "SIMGRAPH_REPLAY=\"?(.*?-shrunk\\.simgraph)").Groups[1].Value);
        var scenario = new FunctionScenario("test", ForgetAsync, new());
        Assert.StartsWith("cache: Redis ", Assert.Single(artifact.Build.Started), StringComparison.Ordinal);
        Assert.True(Replay.Run(scenario, artifact, new() { Seed = 0 }) is { HashCameBack: true, ChangedAssemblies: [] });

        BuildIdentity other =
            new([.. artifact.Build.Modules.Select(static one => KeyValuePair.Create(one.Key.Replace("Redis ", "Redis 0"), one.Value))]);
        Assert.Equal(artifact.Build.Started, Replay.Run(scenario, artifact with { Build = other }, new() { Seed = 0 }).ChangedAssemblies);
    }

    [Fact]
    public void A_server_that_refuses_to_start_is_reported_with_its_log()
    {
        Violation? violation =
            ServerRuns.Of(static (world, _) => world.AddAsync(HostedService.Redis("cache", ["--colour", "red"]))).Violation;

        Assert.Equal("hosted.database-failure", violation?.Name);
        Assert.Contains("Bad directive", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_server_fails_the_run_although_the_scenario_catches_that()
    {
        Violation? violation = ServerRuns.Of(static async (world, _) =>
            await Record.ExceptionAsync(() => world.AddAsync(HostedService.FromImage("queue", "no such image")))).Violation;

        Assert.Equal((ViolationClass.Harness, "harness.cannot-run"), (violation?.Class, violation?.Name));
        Assert.Contains("SIMGRAPH_IMAGES", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Nightly("databases")]
    public void A_program_that_computes_without_end_is_killed()
    {
        ServerRuns.Require();
        var endless = new HostedService("loop", new HostedProgram("/bin/sh", "-c", "while :; do :; done"));

        RunResult result = new World(new() { StepTimeMax = TimeSpan.FromSeconds(1) }).Run((world, _) => world.AddAsync(endless));

        Assert.Equal("liveness.endless-step", result.Violation?.Name);
        Assert.Empty(ServerRuns.Children());
    }

    [Fact]
    public void An_image_boots_once_and_survives_faults()
    {
        ServerRuns.Require();
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(Path.Join(folder.Path, "cache.tar"), ImageOfRedis().Saved());
        string? earlier = Environment.GetEnvironmentVariable("SIMGRAPH_IMAGES");
        Environment.SetEnvironmentVariable("SIMGRAPH_IMAGES", folder.Path);
        try
        {
            RunResult result =
                ServerRuns.Passing(static (world, harness) => CountAsync(world, harness, HostedService.FromImage("cache", "cache:1")));

            Assert.StartsWith("cache: cache:1 sha256:", Assert.Single(result.Builds).Key, StringComparison.Ordinal);
        }
        finally
        {
            Environment.SetEnvironmentVariable("SIMGRAPH_IMAGES", earlier);
        }
    }

    [Fact]
    [Nightly("databases")]
    public void A_standby_follows_its_primary() => ServerRuns.Passing(static async (world, _) =>
    {
        ServiceMachines servers = await world.AddAsync(
            HostedService.PostgreSql("db", ["-c", "synchronous_standby_names=copy"]),
            HostedService.PostgreSql("copy") with { StandbyOf = "db" });
        await servers["db"].QueryAsync("create table notes as select 1 as id");

        servers["db"].Machine.PowerLoss();
        await servers["copy"].ExecuteAsync("pg_ctl", "promote");

        Assert.Equal("2", await servers["copy"].QueryAsync("update notes set id = 2 returning id"));
    });

    [Theory]
    [Nightly("databases")]
    [InlineData(false)]
    [InlineData(true)]
    public void PostgreSql_keeps_its_rows_under_each_kind_of_fault(bool hasRareKinds) => Assert.All(
        Enumerable.Range(1, 15),
        seed => ServerRuns.Passing(
            async (world, harness) =>
            {
                ServiceMachine db = await world.AddAsync(HostedService.PostgreSql("db"));
                await db.QueryAsync("create table notes as select 1 as id");
                RandomFaultOptions options = !hasRareKinds ? new() : new()
                {
                    Kinds = [MachineFaultKind.StartTwice, MachineFaultKind.Suspend, MachineFaultKind.ClockJump, MachineFaultKind.StatError],
                };
                await RandomFaults.RunAsync(world, harness, FaultTime, [db], options);
                Assert.Equal("1", await db.QueryAsync("select * from notes"));
            },
            (ulong)seed));

    private static async Task CountAsync(World world, IPlatform harness, HostedService redis)
    {
        ServiceMachine cache = await world.AddAsync(redis);
        Assert.Equal(("cache:6379", "1"), (cache.ConnectionString, await cache.QueryAsync("incr visits")));
        await RandomFaults.RunAsync(world, harness, FaultTime, cache);
        Assert.Equal("2", await cache.QueryAsync("incr visits"));
    }

    // The installed programs with their libraries.
    private static TestImage ImageOfRedis()
    {
        string[] programs = ["/bin/sh", HostedService.Redis("cache").Program.Path];
        programs = [.. programs, programs[1].Replace("-server", "-cli", StringComparison.Ordinal)];
        using var ldd = Process.Start(new ProcessStartInfo("ldd", programs) { RedirectStandardOutput = true })!;
        IEnumerable<string> libraries = Regex.Matches(ldd.StandardOutput.ReadToEnd(), @"/\S+(?= \(0x)").Select(static one => one.Value);
        ldd.WaitForExit();
        IEnumerable<TarEntry> files =
            from file in programs.Concat(libraries).Distinct()
            select new GnuTarEntry(TarEntryType.RegularFile, programs.Contains(file) ? $"bin/{Path.GetFileName(file)}" : file[1..])
            {
                DataStream = new MemoryStream(File.ReadAllBytes(file)),
                Mode = UnixFileMode.UserRead | UnixFileMode.UserExecute,
                ModificationTime = DateTimeOffset.UnixEpoch,
            };
        return new(TestImage.Tar(files))
        {
            Name = "cache:1",
            Settings = """
                { "Cmd": ["redis-server", "--appendonly", "yes", "--appendfsync", "always"],
                  "WorkingDir": "/data", "ExposedPorts": { "6379/tcp": {} } }
                """,
        };
    }
}
