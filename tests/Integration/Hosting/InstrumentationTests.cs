using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Programs do not notice that their code has switch points and resettable static fields.</summary>
public sealed class InstrumentationTests(PatchingFixture fixture) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-instrumentation-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>To compare other packages, set <c>SIMGRAPH_REFLECT</c> to a folder with their assemblies.</summary>
    [Fact]
    public Task Reflection_shows_the_original_assemblies()
    {
        string[] names = ["AsyncIO", "CsvHelper", "Dapper", "K4os.Compression.LZ4", "NaCl", "SQLitePCLRaw.core", "System.CommandLine"];
        string[] packages = Environment.GetEnvironmentVariable("SIMGRAPH_REFLECT") is { } folder ? Directory.GetFiles(folder, "*.dll")
            : [.. names.Select(static name => Path.Join(AppContext.BaseDirectory, $"{name}.dll"))];
        string program = CopyProgramWithoutSymbols(packages);
        return CompareAsync([program, "reflect", .. packages.Append(program).Select(static path => Path.GetFileName(path))]);
    }

    [Fact]
    public Task Allocations_clocks_initializers_and_finalizers_behave_as_on_the_real_runtime() =>
        CompareAsync([BuiltPrograms.Hosted, "oracle", _folder, "InstrumentationCases"]);

    [Fact]
    public void Loopback_delivers_during_the_call() =>
        Assert.Equal(["connection True", "bytes 3", "end True", "datagram 2"], Run([BuiltPrograms.Hosted, "readiness"]).Lines);

    [Fact]
    public void A_loop_that_polls_a_clock_advances_it_in_few_steps()
    {
        (RunResult result, List<string> lines) = Run([BuiltPrograms.Hosted, "busy"]);
        Assert.Equal(["10", "10", "10"], lines);

        // Thirty seconds need at least 1,200 pauses of 25 ms.
        Assert.InRange(result.Steps, 1_200, 1_600);
    }

    [Fact]
    public void The_pauses_of_a_busy_loop_do_not_end_a_regex_match_with_a_timeout_of_50_ms() =>
        Assert.Equal(["matched"], Run([BuiltPrograms.Hosted, "matching"], findsRaces: false).Lines);

    [Fact]
    public void The_pauses_end_with_their_busy_loop() =>
        Assert.Equal(["1"], Run([BuiltPrograms.Hosted, "after-polling"], findsRaces: false).Lines);

    [Fact]
    public void The_rest_of_a_pause_is_not_charged_to_calls_of_another_kind() =>
        Assert.Equal(["0"], Run([BuiltPrograms.Hosted, "spin-after-polling"], findsRaces: false).Lines);

    [Fact]
    public void A_static_constructor_can_poll_the_tick_count() =>
        Assert.Equal(["initialized"], Run([BuiltPrograms.Hosted, "polling-initializer"]).Lines);

    [Fact]
    public void A_loop_that_keeps_taking_a_lock_yields_it_to_a_thread_that_has_waited_for_100_ms() => Assert.All(
        Assert.Single(Run([BuiltPrograms.Hosted, "lock-loops"], findsRaces: false).Lines).Split(' ').Select(int.Parse),
        static milliseconds => Assert.InRange(milliseconds, 10, 140));

    [Fact]
    public void A_static_constructor_does_not_wait_for_a_free_lock() =>
        Assert.Equal(["initialized", "initialized"], Run([BuiltPrograms.Hosted, "locking-initializer"], findsRaces: false).Lines);

    [Fact]
    public void A_race_in_a_project_without_symbols_names_its_method()
    {
        RaceWarning race = Assert.Single(Run([CopyProgramWithoutSymbols([]), "races", "Racy.LockOnOneSide"]).Result.Races);
        Assert.EndsWith("`Value` at Racy.LockOnOneSide", race.First.Place, StringComparison.Ordinal);
    }

    private string CopyProgramWithoutSymbols(string[] packages)
    {
        foreach (string file in packages.Concat(Directory.GetFiles(Path.GetDirectoryName(BuiltPrograms.Hosted)!))
            .Where(static file => Path.GetExtension(file) != ".pdb"))
        {
            File.Copy(file, Path.Join(_folder, Path.GetFileName(file)), overwrite: true);
        }

        return Path.Join(_folder, Path.GetFileName(BuiltPrograms.Hosted));
    }

    private async Task CompareAsync(string[] command)
    {
        List<string> hosted = Run(command).Lines;
        string[] real = await OracleTests.RunOnRealSystemAsync([ChildCommand.Dotnet, .. command], _folder);
        Assert.NotEmpty(real);
        IEnumerable<string> differences = real.Zip(hosted).Where(static pair => pair.First != pair.Second)
            .Select(static pair => $"real    {pair.First}\nhosted  {pair.Second}");
        Assert.True(real.SequenceEqual(hosted), string.Join('\n', differences.Take(100)));
    }

    private (RunResult Result, List<string> Lines) Run(string[] command, bool findsRaces = true)
    {
        var lines = new List<string>();
        using WarmPool pool = WarmPool.Unchecked();
        string machine = HostedCommandText.Format(new("m", command[0], command[1..]));
        var plan = new HostedPlan { Machines = [machine], FindsRaces = findsRaces, RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool, Print = lines.Add };
        RunResult result = scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Performance }).Result;
        Assert.True(result.Violation is null, result.Violation?.Message);
        return (result, lines.ConvertAll(static line => line.Split("| ", 2)[^1]));
    }
}
