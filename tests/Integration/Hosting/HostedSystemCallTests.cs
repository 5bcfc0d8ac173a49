using System.Globalization;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What only the simulator has: faults, virtual time and machines. <see cref="OracleTests"/> covers the rest.</summary>
public sealed class HostedSystemCallTests(PatchingFixture fixture) : IDisposable
{
    // With this seed, the first machine is cut off, loses power and crashes within a minute, if it is unreliable.
    private const ulong Seed = 3;

    private static readonly string Programs = BuiltPrograms.QuotedHosted;

    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-calls-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_listing_has_real_and_written_files()
    {
        Directory.CreateDirectory(Path.Join(_folder, "both"));
        File.WriteAllText(Path.Join(_folder, "both", "real"), "text");
        File.WriteAllText(Path.Join(_folder, ".hidden"), "text");
        AssertPrints("list", ".hidden", "both", "both/real", "both/written", "written");
    }

    [Fact]
    public void Each_kind_of_wait_lets_other_threads_run_and_takes_virtual_time()
    {
        string[] lines =
        [
            "any (258, 1, False) 5", "all (False, True, False) 5", "signal True 5", "registered (False, True) 5", "monitor (False, True) 5",
            "lock (False, True) 5", "mutex (False, True) 5", "readers (False, True) 5", "collections (1, 7) 5", "interrupt True 5",
            "yield True 6", "spin True 6", "clock True 5",
        ];

        // The second process must not depend on the wait thread of the first.
        var plan = new HostedPlan { Machines = [$"a={Programs} waits", $"b={Programs} waits"], ChecksLeaks = true };
        Assert.Equal([.. lines, .. lines], Run(plan, Profiles.Swarm));
    }

    [Fact]
    public void Each_process_has_its_own_arguments_addresses_and_exit()
    {
        string same = $"True {BuiltPrograms.FolderInRun}/ lo=127.0.0.1";
        Assert.Equal(
            [$"one 3 {same} eth0=10.0.0.1 no input", "one exits", $"other 5 {same} eth0=10.0.0.2 no input", "other exits"],
            Run(new HostedPlan { Machines = [$"a={Programs} describe one", $"b={Programs} describe other"] }, Profiles.Swarm));
    }

    [Fact]
    public void A_signal_that_no_handler_cancels_ends_the_process() => Assert.Equal(
        ["signaled"],
        Run(new HostedPlan { Machines = [$"a={Programs} signal", $"b={Programs} exit 0"], ChecksLeaks = true }, Profiles.Swarm));

    [Fact]
    public void Socket_options_and_the_name_of_an_address_can_be_read() => AssertPrints("network", "True 65536 m ''");

    [Fact]
    public void Write_through_data_survives_a_power_loss()
    {
        var plan = new HostedPlan { Machines = [$"db={Programs} write-through '{_folder}'", $"m={Programs} seconds"], Unreliable = ["db"] };
        var kinds = new List<TraceKind>();
        List<string> starts = Run(plan, Profiles.Performance, happened => kinds.Add(happened.Kind)).FindAll(static line => line[0] == 's');
        Assert.InRange(kinds.Count(static kind => kind == TraceKind.PowerLoss), 1, starts.Count - 1);
        Assert.Equal(Enumerable.Range(0, starts.Count).Select(static i => $"start {i}"), starts);
    }

    [Fact]
    public void A_wait_outlasts_the_disposal_of_its_handle() => AssertPrints("disposed-event", "signaled: True", "signaled: False");

    [Fact]
    public void Time_passes_in_a_loop_that_reads_past_the_end_of_a_stream() => AssertPrints("past-end", "timed out after 0 bytes");

    [Fact]
    public void Datagrams_are_lost_duplicated_and_reordered()
    {
        var plan = new HostedPlan { Machines = [$"server={Programs} udp-print", $"m={Programs} udp-send server"] };
        int[] numbers = [.. Run(plan, Profiles.Brutal).Select(Number)];
        Assert.InRange(numbers.Distinct().Count(), 450, 499);
        Assert.NotEqual(numbers.Length, numbers.Distinct().Count());
        Assert.NotEqual(numbers.Distinct().Order(), numbers.Distinct());
    }

    [Fact]
    public void Broadcasts_do_not_cross_a_partition()
    {
        var plan = new HostedPlan { Machines = [$"a={Programs} udp-print", $"m={Programs} udp-send 255.255.255.255"], Unreliable = ["a"] };
        var events = new List<TraceRecord>();
        Assert.InRange(Run(plan, Profiles.Performance, events.Add).Count, 300, 499);
        TraceRecord[] cutOff =
        [
            .. events.SkipWhile(static happened => happened.Text != "network.partition.isolation")
                .TakeWhile(static happened => happened.Kind != TraceKind.Partition),
        ];
        Assert.Contains(cutOff, static happened => happened.Kind == TraceKind.Send);
        Assert.DoesNotContain(cutOff, static happened => happened.Kind == TraceKind.Deliver);
    }

    [Fact]
    public void Clocks_drift_and_only_the_wall_clock_jumps()
    {
        long drift = 0;
        int[][] seconds =
        [
            .. Run(new HostedPlan { Machines = [$"m={Programs} seconds"] }, Profiles.Brutal, Check)
                .Select(static line => line.Split(' ').Select(Number).ToArray()),
        ];
        Assert.All(seconds, static second => Assert.Equal(1_000, second[0]));
        Assert.Contains(seconds, static second => Math.Abs(second[1] - 1_000) > 1_000);
        Assert.NotEqual(0, drift);

        void Check(TraceRecord happened) => drift = happened.Kind == TraceKind.ClockDrift ? happened.First : drift;
    }

    [Fact]
    public void Only_the_monotonic_clock_and_timers_stop_during_a_suspension()
    {
        var suspension = new HostedStep(StepAction.Fault, "m")
        {
            Fault = MachineFaultKind.Suspend,
            Delay = TimeSpan.FromSeconds(1),
            Duration = TimeSpan.FromSeconds(60),
        };
        var system = new HostedSystem([new("m", new(BuiltPrograms.Hosted, "sleep"))], "m") { Scripts = [new(suspension)] };
        Assert.Equal(["62 2 62 62"], Run(SystemPlan.Of(system, new HostedPlan()), Profiles.Performance));
    }

    [Fact]
    public void Only_a_power_loss_loses_stores_to_a_view_and_only_unflushed_ones()
    {
        var plan = new HostedPlan { Machines = [$"db={Programs} map-starts '{_folder}'", $"m={Programs} seconds"], Unreliable = ["db"] };
        var kinds = new List<TraceKind>();
        string[][] starts =
        [
            .. Run(plan, Profiles.Performance, happened => kinds.Add(happened.Kind))
                .Select(static line => line.Split(' ')).Where(static words => words[1] is "kept" or "lost"),
        ];
        Assert.Equal(Enumerable.Range(0, starts.Length), starts.Select(static words => Number(words[0])));
        (TraceKind End, string Store)[] restarts =
        [
            .. kinds.Where(static kind => kind is TraceKind.Crash or TraceKind.PowerLoss or TraceKind.Exit)
                .Zip(starts.Skip(1).Select(static words => words[1])),
        ];
        Assert.Contains((TraceKind.Crash, "kept"), restarts);
        Assert.Equal(
            [TraceKind.PowerLoss],
            restarts.Where(static pair => pair.Store == "lost").Select(static pair => pair.End).Distinct());
    }

    [Theory]
    [InlineData("native", "libc", null)]
    [InlineData("native", "libc!getpgrp", null)]
    [InlineData("native", "libc!getsid", "hosted.unsupported-call")]
    [InlineData("unsupported", "SystemNative_InterfaceNameToIndex", null)]
    public void Only_an_allowed_call_reaches_the_real_system(string program, string allowed, string? violation)
    {
        var plan = new HostedPlan { Machines = [$"m={Programs} {program}"], AllowedCalls = [allowed] };
        var scenario = new HostedScenario(plan with { RunTimeout = RealTime.NoTimeout }) { Runtime = fixture.Runtime };
        Assert.Equal(violation, scenario.Run(new ScenarioRequest { Seed = Seed }).Result.Violation?.Name);
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private void AssertPrints(string program, params string[] lines)
    {
        string[] before = Directory.GetFileSystemEntries(_folder, "*", SearchOption.AllDirectories);
        Assert.Equal(lines, Run(new HostedPlan { Machines = [$"m={Programs} {program} '{_folder}'"], ChecksLeaks = true }, Profiles.Swarm));
        Assert.Equal(before, Directory.GetFileSystemEntries(_folder, "*", SearchOption.AllDirectories));
    }

    private List<string> Run(HostedPlan plan, string profile, Action<TraceRecord>? listener = null)
    {
        var lines = new List<string>();
        plan = plan with { RunTimeout = RealTime.NoTimeout };
        HostedScenario scenario = fixture.WarmScenarioOf(plan, line => lines.Add(line.Split("| ", 2)[^1]));
        var request = new ScenarioRequest { Seed = Seed, Profile = profile, TraceListener = listener };

        // These tests expect exact durations, so timers have no slack.
        HostedPlan drawn = (HostedPlan)scenario.Plan(request) with { Scheduling = plan.Scheduling };
        Assert.Null(scenario.Run(request, drawn).Result.Violation);
        return lines;
    }
}
