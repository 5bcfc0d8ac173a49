using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Simulation;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Reports;

public sealed class SimilarRunTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private int _runs;

    [Fact]
    public void The_passing_run_lacks_only_the_fault_that_mattered()
    {
        (RecordedRun failing, SimilarRun? similar) =
            Search(new Played(static (world, harness) => PlayAsync(world, harness, Pause, Crash, Pause)).Run);

        Assert.StartsWith("without the crash of store at 3.0", similar!.Difference, StringComparison.Ordinal);
        Assert.Equal(TraceKind.Crash, failing.Events[(int)similar.FailingEvent - 1].Kind);
        Assert.Equal(2, similar.Passing.Events.Count(static happened => happened.Kind == TraceKind.Pause));
        Assert.Null(similar.Passing.Violation);
        Assert.Equal(similar.FailingEvent, similar.OmittedFault);
        failing.Similar = similar;
        Assert.Equal((similar.OmittedFault, true), (failing.Story.StartEvent, failing.Story.IsDeciding));
    }

    [Theory]
    [InlineData("no fault", "The failure needs no fault: none was injected.", false)]
    [InlineData("needless fault", "The failure needs no fault: the run also fails without its faults, so they are not shown.", false)]
    [InlineData("needed fault", "passes     without faults", true)]
    [InlineData("own fault", null, true)]
    [InlineData("other message", null, true)]
    public void A_report_says_only_what_a_run_without_faults_has_established(string kind, string? claim, bool showsFault)
    {
        var scenario = new Played(async (world, harness) =>
        {
            if (kind == "own fault")
            {
                (await Worlds.BootIdleAsync(world, "other")).Item1.Crash();
            }

            await PlayAsync(world, harness, kind switch { "no fault" or "own fault" => [], "needless fault" => [Pause], _ => [Crash] });
            if (kind != "needed fault")
            {
                world.Fail(ViolationClass.Safety, "forgot", "it always fails");
            }
        });
        var found = ViolationGroup.OfRun(scenario.Run(new ScenarioRequest { Seed = 1 }).Result.Violation!, 1, new RunCommands("again"));

        IReadOnlyList<string> lines = new FailureAnalysis(scenario, "swarm", static path => new(path)).Show(found).Lines();

        Assert.Equal(claim, lines.SingleOrDefault(static line => line.Contains("fault", StringComparison.Ordinal))?.Trim());
        Assert.Equal(showsFault, lines.Any(static line => line.Contains("FAULT", StringComparison.Ordinal)));
    }

    [Fact]
    public void Of_several_faults_that_each_cause_the_failure_the_first_is_omitted_with_all_later_ones()
    {
        (_, SimilarRun? similar) = Search(new Played(static (world, harness) => PlayAsync(world, harness, Pause, Crash, Pause, Crash)).Run);

        Assert.Matches("^without the crash of store at 3.0.. s and all later faults$", similar!.Difference);
        Assert.False(similar.IsDeciding);
        Assert.Single(similar.Passing.Events, static happened => happened.Kind == TraceKind.Pause);
    }

    [Fact]
    public void A_stop_has_the_name_that_the_story_gives_it() => Assert.StartsWith(
        "without the stop of store at ",
        Search(new Played(static (world, harness) => PlayAsync(world, harness, Stop)).Run).Similar!.Difference, StringComparison.Ordinal);

    [Theory]
    [InlineData(Starve, "the starved task on store")]
    [InlineData(FailedDiskCall, "the failed file operation")]
    public void A_fault_that_strikes_after_its_injection_has_the_time_of_the_story(MachineFaultKind kind, string name)
    {
        (RecordedRun failing, SimilarRun? similar) = Search(new Played((world, harness) => StrikeLaterAsync(world, harness, kind)).Run);
        failing.Similar = similar;

        Assert.Equal($"without {name} at 2.000 s", similar!.Difference);
        Assert.Equal((similar.OmittedFault, true), (failing.Story.StartEvent, failing.Story.IsDeciding));
    }

    [Fact]
    public void A_fault_that_strikes_by_chance_is_omitted_too()
    {
        (_, SimilarRun? similar) = Search(new Played(static async (world, _) =>
        {
            world.Network.FaultOptions = new NetworkFaultOptions { ConnectRefusedPartsPerMillion = 1_000_000 };
            (Machine machine, IPlatform platform) = await Worlds.BootIdleAsync(world, "store");
            (Machine client, IPlatform other) = await Worlds.BootIdleAsync(world, "client");
            IListener listener = await platform.Network.ListenAsync(new NetworkAddress("*", 80), CancellationToken.None);
            IConnection connection = await other.Network.ConnectAsync(new NetworkAddress("store", 80), CancellationToken.None);
            await connection.DisposeAsync();
            await listener.DisposeAsync();
            await machine.StopAsync(Worlds.StopTimeout);
            await client.StopAsync(Worlds.StopTimeout);
        }).Run);

        Assert.StartsWith("without the refused connection at ", similar!.Difference, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Without_faults_the_runs_part_at_the_choice_that_decides(bool isReplayed)
    {
        var scenario = new Played(UnluckyAtTwentyAsync);
        ulong seed = Enumerable.Range(1, 1000).Select(static number => (ulong)number)
            .First(one => scenario.Run(new ScenarioRequest { Seed = one }).Result.Violation is not null);
        RunArtifact artifact = RunRecorder.Record(scenario, new ScenarioRequest { Seed = seed }, out _);

        (RecordedRun failing, SimilarRun? similar) = Search(
            request => isReplayed ? Replay.Run(scenario, artifact, request).Outcome : scenario.Run(request with { Seed = seed }));

        Assert.Contains("order of tasks after 20.0", similar!.Difference, StringComparison.Ordinal);
        Assert.Equal(20, failing.Events[(int)similar.FailingEvent - 1].First);
        Assert.Equal(20, similar.Passing.Events[(int)similar.PassingEvent - 1].First);
    }

    [Fact]
    public void A_failure_that_no_variant_avoids_has_no_similar_run_and_costs_few_runs()
    {
        (_, SimilarRun? similar) = Search(new Played(static async (world, harness) =>
        {
            for (int i = 0; i < 5_000; i++)
            {
                await harness.Clock.DelayAsync(Second, CancellationToken.None);
                world.Trace.Emit(TraceKind.Fault, null, text: "harmless");
            }

            world.Fail(ViolationClass.Safety, "always", "it always fails");
        }).Run);

        Assert.Null(similar);
        Assert.InRange(_runs, 10, 32);
    }

    [Fact]
    public void Events_outside_the_hash_do_not_part_two_runs()
    {
        TraceRecord[] first =
            Events((TraceKind.Boot, 1), (TraceKind.Note, 0), (TraceKind.Span, 5), (TraceKind.Send, 1), (TraceKind.Reset, 1));
        TraceRecord[] second = Events((TraceKind.Boot, 1), (TraceKind.Send, 1), (TraceKind.Role, 1), (TraceKind.Deliver, 1));
        second[1] = second[1] with { Stack = "at Other.Frame()", Text = "other" };

        Assert.Equal((5, 4), RunParting.Of(first, second));
        Assert.Equal((4, 1), RunParting.Of(first, second[..1]));
    }

    private static TraceRecord[] Events(params (TraceKind Kind, long First)[] events) =>
        [.. events.Select(static (one, index) => new TraceRecord(index + 1, 0, Second, index, "a", null, one.Kind, one.First, 0, null))];

    private static async Task PlayAsync(World world, IPlatform harness, params MachineFaultKind[] faults)
    {
        Machine store = world.AddMachine("store", new MachineOptions());
        store.Boot(static (_, stop) => Worlds.UntilStoppedAsync(stop));
        var player = new MachineFaultPlayer(world, harness.Clock, () => [store], Worlds.StopTimeout, static ended => ended.Restart());
        foreach (MachineFaultKind kind in faults)
        {
            await harness.Clock.DelayAsync(Second, CancellationToken.None);
            await player.PlayAsync(player.Translate(kind, store, Second), CancellationToken.None);
        }

        if (store.Process!.Number > 1)
        {
            world.Fail(ViolationClass.Safety, "forgot", "the store has lost its memory");
        }

        await store.StopAsync(Worlds.StopTimeout);
    }

    private static async Task StrikeLaterAsync(World world, IPlatform harness, MachineFaultKind kind)
    {
        Machine store = world.AddMachine("store", new MachineOptions());
        Incarnation process = store.Boot(static async (platform, stop) =>
        {
            await platform.Clock.DelayAsync(2 * Second, stop);
            await platform.Disk.CreateDirectoryAsync("data", stop);
        });
        await harness.Clock.DelayAsync(Second, CancellationToken.None);
        if (!world.OmitsFaults)
        {
            world.Trace.Emit(TraceKind.Fault, store, text: $"1s {kind}");
            Action inject = kind == Starve ? () => process.Starve("main", 5 * Second)
                : () => store.Disk.FailNext(DiskFaultKind.MetadataError);
            inject();
        }

        await process.Exited;
        if (world.Now > 3 * Second)
        {
            world.Fail(ViolationClass.Safety, "late", "the store is late");
        }
    }

    private static async Task UnluckyAtTwentyAsync(World world, IPlatform harness)
    {
        bool isUnlucky = false;
        for (int second = 1; second <= 30; second++)
        {
            await harness.Clock.DelayAsync(Second, CancellationToken.None);
            bool isHit = second == 20 && world.Choose(world.Site("luck"), world.Harness, 50) == 0;
            isUnlucky |= isHit;
            world.Trace.Emit(TraceKind.Client, null, second, isHit ? 1 : 0);

            // From here on, the passing run asks for choices that the recording does not have.
            _ = world.Choose(world.Site(isUnlucky ? "sad" : "glad"), world.Harness, 2);
        }

        if (isUnlucky)
        {
            world.Fail(ViolationClass.Safety, "unlucky", "the choice was 0");
        }
    }

    private (RecordedRun Failing, SimilarRun? Similar) Search(Func<ScenarioRequest, ScenarioOutcome> run)
    {
        List<TraceRecord> events = [];
        var failing = new RecordedRun("run", events, run(new ScenarioRequest { Seed = 0, TraceListener = events.Add }).Result.Violation);
        Assert.NotNull(failing.Violation);
        ScenarioOutcome Count(ScenarioRequest request)
        {
            _runs++;
            return run(request);
        }

        return (failing, new SimilarRunSearch(failing, Count, TestContext.Current.CancellationToken) { Time = TimeSpan.MaxValue }.Find());
    }

    private sealed class Played(Func<World, IPlatform, Task> play) : IScenario
    {
        public string Name => "played";

        public string Description => "a function";

        public IReadOnlyList<string> RequiredProbes => [];

        public ScenarioOutcome Run(ScenarioRequest request) => new(new World(request.ToWorldOptions()).Run(play), []);
    }
}
