using System.Globalization;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The thread pool, timers, stalls and switch points of hosted programs.</summary>
public sealed class HostedSchedulingTests(PatchingFixture fixture) : IDisposable
{
    private static readonly string Programs = BuiltPrograms.QuotedHosted;

    private static readonly Scheduling TwoCores = new()
    {
        Processors = 2,
        IsPoolBounded = true,
        WorkerChangePercent = 50,
        Tick = TimeSpan.FromMilliseconds(4),
        TickOffset = TimeSpan.FromMicroseconds(1_300),
        TimerSlackMax = TimeSpan.FromMicroseconds(500),
    };

    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-scheduling-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Each_process_has_a_pool_that_changes_workers_and_grows_slowly()
    {
        Dictionary<string, int> seen = Measure(TwoCores, out _, "workers", "raise", "sleeps");
        Assert.Equal((2, 2, 2), (seen["workers.processors"], seen["workers.min"], seen["workers.workers"]));
        Assert.Equal(0, seen["raise.raised-sleeps"]);

        // 18 more threads at two per second. After Task.Wait, 2 come at once, and the others in pairs with delays of 25 to 200 ms.
        Assert.InRange(seen["sleeps.sleeps"], 9_000, 9_010);
        Assert.InRange(seen["workers.waits"], 1_800, 1_810);
        Assert.InRange(seen["workers.threads"], 21, 22);

        Assert.InRange(seen["workers.earliest-delay"], -4_000, -1);
        Assert.InRange(seen["workers.latest-delay"], 1, 4_500);
        Assert.InRange(seen["workers.earliest-sleep"], 0, 250);
        Assert.InRange(seen["workers.latest-sleep"], 250, 510);
        Assert.Equal(1, seen["workers.tick-phases"]);
    }

    [Fact]
    public void The_variables_of_a_machine_configure_its_pool()
    {
        string settings = "DOTNET_PROCESSOR_COUNT=3 DOTNET_ThreadPool_ForceMinWorkerThreads=14";
        var plan = new HostedPlan { Machines = [$"m={settings} {Programs} scheduling sleeps"], Scheduling = TwoCores };
        Assert.Null(Run(plan, out List<string[]> lines).Violation);
        Assert.Equal(["3", "20", "0"], lines.Select(static line => line[^1]));
    }

    [Fact]
    public void The_quiet_profile_has_an_unbounded_pool_and_exact_timers()
    {
        Scheduling quiet = Scheduling.Draw(new PlanChoices(new SeededChoices(1)), Profiles.Performance);
        Dictionary<string, int> seen = Measure(quiet, out RunResult result, "sleeps", "workers");
        Assert.Equal((10, 1), (seen["workers.processors"], seen["workers.workers"]));
        Assert.Equal((0, 0), (seen["sleeps.sleeps"], seen["workers.waits"]));
        Assert.Equal((0, 0), (seen["workers.earliest-delay"], seen["workers.latest-delay"]));
        Assert.Empty(result.Faults);
    }

    [Fact]
    public void Only_threads_that_are_in_the_foreground_now_delay_the_exit() =>
        Assert.Equal(1, Measure(new Scheduling(), out _, "background")["background.foreground"]);

    [Fact]
    public void Stalls_are_bounded_and_counted()
    {
        var options = new Scheduling { StallMax = TimeSpan.FromMilliseconds(20) };
        Dictionary<string, int> seen = Measure(options, out RunResult result, "stalls");
        Assert.InRange(result.Faults["thread.stall"], 1, 4);
        Assert.InRange(seen["stalls.stalled"], 1, 4 * 20);
    }

    [Fact]
    public void A_pool_at_its_maximum_deadlocks()
    {
        Violation found = Run(new HostedPlan { Machines = [$"m={Programs} scheduling limited"], Scheduling = TwoCores }, out _).Violation!;
        Assert.Equal(ViolationClass.Liveness, found.Class);
        Assert.Contains("wait for a thread of the pool", found.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Most_seeds_of_a_swarm_have_a_realistic_pool()
    {
        Scheduling[] drawn =
            [.. Enumerable.Range(1, 200).Select(seed => Scheduling.Draw(new PlanChoices(new SeededChoices((ulong)seed)), Profiles.Swarm))];
        Assert.InRange(drawn.Count(static one => one is { IsPoolBounded: true, WorkerChangePercent: > 0 }), 130, 190);
        Assert.InRange(drawn.Count(static one => one.StallMax > TimeSpan.Zero), 70, 130);
        Assert.Equal([1, 2, 4, 8, 16], drawn.Select(static one => one.Processors).Distinct().Order());
    }

    [Fact]
    public void The_cases_of_the_differential_suite_hold_on_a_realistic_machine()
    {
        var plan = new HostedPlan { Machines = [$"m={Programs} oracle '{_folder}' ThreadCases PoolCases TimerCases"] };
        Assert.Null(Run(plan, out List<string[]> quiet).Violation);
        plan = plan with { Scheduling = TwoCores with { StallMax = TimeSpan.FromSeconds(1) } };
        Assert.Null(Run(plan, out List<string[]> realistic).Violation);
        Assert.Equal(quiet, realistic);
    }

    [Fact]
    public void Races_are_found_in_an_assembly_that_counts_as_a_package()
    {
        string command = $"m='{CopyProgramAsPackage()}' shared";
        RunResult result = RunWithFrequentSwitches(
            $"{command} initializer array concurrent dictionary readonly locked elements stress", out List<string[]> lines);
        Assert.Null(result.Violation);
        Assert.Equal(["array", "concurrent", "dictionary", "readonly"], lines.Select(static line => line[^1]));

        // The stress pattern alone passes four million switch points.
        Assert.InRange(result.Steps, 1_000, 20_000);
    }

    [Fact]
    public void A_computation_in_a_package_takes_little_virtual_time_and_hides_no_later_race_or_timer()
    {
        RunResult result = RunWithFrequentSwitches($"m='{CopyProgramAsPackage()}' shared computed quick spin", out List<string[]> lines);
        Assert.Null(result.Violation);
        Assert.Equal(["computed"], lines.Select(static line => line[^1]));
    }

    [Fact]
    public void Only_unsynchronized_use_of_a_collection_that_is_not_thread_safe_is_reported()
    {
        Violation found = RunWithFrequentSwitches(
            $"m={Programs} shared initializer locked elements concurrent dictionary", out List<string[]> lines).Violation!;
        Assert.Equal("concurrent", Assert.Single(lines)[^1]);
        Assert.Equal("hosted.collection-race", found.Name);
        Assert.Contains("use a Dictionary without synchronization", found.Message, StringComparison.Ordinal);
        Assert.Equal(2, found.Message.Split("SharedState.AddOnce").Length - 1);

        Assert.Null(RunWithFrequentSwitches($"m={Programs} shared dictionary", out lines, found.Name).Violation);
        Assert.Equal("dictionary", Assert.Single(lines)[^1]);
    }

    [Fact]
    public void A_short_program_switches_often_with_every_seed()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            var world = new World(new WorldOptions { Seed = seed });
            var rate = new SwitchRate(world.Harness, "switch", rates: 6);
            Assert.InRange(Enumerable.Range(0, 30).Count(_ => rate.IsDue()), 15, 30);
            Assert.InRange(Enumerable.Range(0, 30).Count(_ => rate.Pauses()), 1, 29);
        }
    }

    [Fact, Nightly("hosting")]
    public void Warm_processes_schedule_like_new_ones()
    {
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add);
        var plan = new HostedPlan
        {
            Machines = [$"a={Programs} shared initializer array", $"m={Programs} scheduling workers"],
            FindsRaces = true,
            RunTimeout = RealTime.NoTimeout,
        };
        var warm = new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool };
        ulong[] hashes = [.. Enumerable.Range(1, 4).Select(seed => warm.Run(RequestOf((ulong)seed)).Result.Hash)];
        Assert.Equal(new HostedScenario(plan) { Runtime = fixture.Runtime }.Run(RequestOf(4)).Result.Hash, hashes[^1]);
        Assert.Empty(reports);

        static ScenarioRequest RequestOf(ulong seed) => new() { Seed = seed, Profile = Profiles.Brutal };
    }

    /// <summary>Runs one machine for each measurement, and returns the results by machine and name.</summary>
    private Dictionary<string, int> Measure(Scheduling scheduling, out RunResult result, params string[] machines)
    {
        var plan = new HostedPlan
        {
            Machines = [.. machines.Select(name => $"{name}={Programs} scheduling {name}")],
            Scheduling = scheduling,
        };
        result = Run(plan, out List<string[]> lines);
        Assert.Null(result.Violation);
        return lines.ToDictionary(static line => $"{line[0]}.{line[2]}", static line => int.Parse(line[3], CultureInfo.InvariantCulture));
    }

    private string CopyProgramAsPackage()
    {
        string[] files = Directory.GetFiles(Path.GetDirectoryName(BuiltPrograms.Hosted)!);
        foreach (string file in files.Where(static file => file.Split('.') is not ([.., "pdb"] or [.., "deps", "json"])))
        {
            File.Copy(file, Path.Join(_folder, Path.GetFileName(file)));
        }

        return Path.Join(_folder, Path.GetFileName(BuiltPrograms.Hosted));
    }

    private RunResult RunWithFrequentSwitches(string machine, out List<string[]> lines, params string[] ignored)
    {
        ChoiceSite[] rates = [new("hosted.switch.rate", index: 0), new("hosted.package-switch.rate", index: 1)];
        ulong seed = Enumerable.Range(1, 10_000).Select(static number => (ulong)number)
            .First(one => Array.TrueForAll(rates, rate => new SeededChoices(one).Next(rate, machine: 1, ordinal: 0, bound: 8) == 0));
        return Run(new HostedPlan { Machines = [machine], FindsRaces = true, IgnoredChecks = ignored }, out lines, seed);
    }

    /// <summary>Splits each line of output into words, without its time.</summary>
    private RunResult Run(HostedPlan plan, out List<string[]> lines, ulong seed = 1)
    {
        var printed = new List<string[]>();
        plan = plan with { RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan)
        {
            Runtime = fixture.Runtime,
            Print = line => printed.Add(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..]),
        };
        lines = printed;
        return scenario.Run(new ScenarioRequest { Seed = seed }, plan).Result;
    }
}
