using SimGraph.Properties.Consensus;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>The scripts of the scenario <c>consensus</c>: their replay, their shrinking, their cause and their story.</summary>
public sealed class ConsensusScriptTests
{
    private static readonly ConsensusCoresScenario Cores = new();
    private static readonly ScenarioRequest Request = new() { Seed = 1 };

    private static readonly ConsensusPlan Lagging = new(Schedule: 0, Founders: 3, Steps: 0, HasLeases: false, DriftPercent: 0)
    {
        Script = ["Timeout n1", "Crash n4", "Partition n3", "Write n1", "Snapshot n1", "Heal", "Tick n1 1"],
    };

    [Fact]
    public void The_saved_script_of_a_run_has_the_same_messages()
    {
        for (ulong seed = 1; seed <= 30; seed++)
        {
            var drawn = (ConsensusPlan)Cores.Plan(new ScenarioRequest { Seed = seed, Profile = Profiles.Lite });
            string saved = PlanText.Write(ScriptReduction.ScriptOf(drawn, static plan => Cores.Run(Request, plan))!);

            Assert.Equal(MessagesOf(drawn), MessagesOf((ConsensusPlan)PlanText.Read(saved, typeof(ConsensusPlan))));
        }

        static string[] MessagesOf(ConsensusPlan plan) => [.. EventsOf(plan).Select(static one => one.Payload).OfType<string>()];
    }

    [Fact]
    public void A_correct_core_passes_a_script_from_which_steps_were_removed()
    {
        for (ulong seed = 1; seed <= 60; seed++)
        {
            var drawn = (ConsensusPlan)Cores.Plan(new ScenarioRequest { Seed = seed });
            CoreStep[] steps = ScriptReduction.ScriptOf(drawn, static plan => Cores.Run(Request, plan))!.Listed!;

            Assert.Null(Cores.Run(Request, drawn with { Listed = [.. steps.Where(static (_, i) => i % 7 != 3)] }).Result.Violation);
        }
    }

    [Fact]
    public void An_acknowledgement_counts_although_two_disks_of_its_sender_are_lost_before_it_arrives()
    {
        var plan = new ConsensusPlan(Schedule: 2047329988, Founders: 4, Steps: 0, HasLeases: false, DriftPercent: 0)
        {
            LosesDisks = true,
            Spares = 0,
            Script =
            [
                "Timeout n1", "Write n1 turns=1", "Deliver n1 > n4 AppendRequest turns=1", "LoseDisk n4 turns=0", "LoseDisk n4 turns=0",
                "Deliver n1 > n3 AppendRequest",
            ],
        };

        RunResult result = Cores.Run(new ScenarioRequest { Seed = 72018787 }, plan).Result;

        Assert.Null(result.Violation);
        Assert.Equal(2, result.Counters["consensus.disks-lost"]);
    }

    [Fact]
    public void A_plan_without_a_script_is_read_and_draws_its_steps()
    {
        const string Earlier = """{"Schedule":5,"Founders":3,"Steps":500,"HasLeases":false,"DriftPercent":0,"LosesDisks":false}""";

        Assert.InRange(Cores.Run(Request, PlanText.Read(Earlier, typeof(ConsensusPlan))).Result.Counters["cluster.commits"], 1, 500);
    }

    [Theory]
    [InlineData("")]
    [InlineData("3 n1")]
    [InlineData("Crash n0")]
    [InlineData("Crash n1 soon")]
    [InlineData("Crash n2 n3")]
    [InlineData("Crash n1 2 3")]
    [InlineData("Crash n1 Heartbeat")]
    [InlineData("Remove n1 n2")]
    [InlineData("Lose n1 > n2")]
    [InlineData("Timeout n1 2")]
    [InlineData("Heal n1")]
    public void A_malformed_step_is_named(string line) => Assert.Contains(
        $"\"{line}\"", Assert.Throws<FormatException>(() => Lagging with { Script = [line] }).Message, StringComparison.Ordinal);

    [Fact]
    public void A_step_of_an_unknown_node_is_refused() => Assert.Equal(
        "the step \"Timeout n9\" names n9, but the founders and spares end at n5",
        Assert.ThrowsAny<FormatException>(() => Cores.Run(Request, Lagging with { Script = ["Timeout n9"] })).Message);

    [Fact]
    public void The_story_has_the_decisions_of_followers_and_does_not_blame_the_recovery()
    {
        Story story = new RecordedRun(Cores.Name, EventsOf(Lagging with { Founders = 2, Script = ["Timeout n1", "Recover"] }), null).Story;

        Assert.Contains(story.Lines, static line => line.Text == "n2 votes for n1 in term 1");
        Assert.Contains(story.Lines, static line => line.Text == "n2 commits up to entry 2");
        Assert.Equal("n1 leads term 1 with the votes of n1 n2", story.Lines.Single(line => line.Event == story.StartEvent).Text);
    }

    [Fact]
    public void The_state_of_a_node_has_the_rate_of_its_clock_only_with_leases()
    {
        Assert.Matches(@"; clock rate 1\.\d+$", StateOf(new CoreClocks(Bound: 0.5, Spread: 0.5)));
        Assert.DoesNotContain("clock", StateOf(clocks: null), StringComparison.Ordinal);

        static string StateOf(CoreClocks? clocks) => new CoreCluster(Lagging, new NoProbes(), clocks).Nodes[0].Describe();
    }

    [Fact]
    public void A_cause_without_faults_and_operations_has_no_list() => Assert.StartsWith(
        "The failure needs no fault and no request",
        Assert.Single(CauseText.Of(CauseOf(Lagging) with { Needs = [] })),
        StringComparison.Ordinal);

    [Fact]
    public void A_run_stops_or_breaks_at_any_step()
    {
        RunResult stopped = Cores.Run(Request with { StopAtStep = 4 }, Lagging).Result;

        Assert.Equal((true, 4), (stopped.Stopped, stopped.Steps));
        Assert.Equal(Cores.Run(Request, Lagging).Result.Hash, Cores.Run(Request with { BreakAtStep = 4 }, Lagging).Result.Hash);
    }

    [Fact]
    public void The_story_has_votes_entries_and_snapshots()
    {
        string[] story = [.. new RecordedRun(Cores.Name, EventsOf(Lagging), violation: null).Story.Lines.Select(static line => line.Text)];

        Assert.Contains("n1 leads term 1 with the votes of n1 n2", story);
        Assert.Contains("n1 commits up to entry 2, acknowledged by n2", story);
        Assert.Contains("n3 installs n1's snapshot up to entry 2 (voters n1 n2 n3), and has voters n1 n2 n3", story);
    }

    [Fact]
    public void The_cause_has_the_fault_that_matters_and_not_the_other()
    {
        IReadOnlyList<string> lines = CauseText.Of(CauseOf(Lagging));

        Assert.Contains("  needed      a snapshot on n1", lines);
        Assert.Contains("  not needed  a crash of n4", lines);
        Assert.StartsWith("The failure needs a partition between n3 and the others: ", lines[^1], StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void A_long_run_of_nine_nodes_is_shrunk_to_a_few_steps_before_its_cause_is_searched()
    {
        ConsensusPlan large = Enumerable.Range(1, 100).Select(static seed => new ConsensusPlan(seed, 7, 3000, HasLeases: false, 0))
            .First(static plan => new NoSnapshots().Run(Request, plan).Result.Violation is not null);

        CauseReport report = CauseOf(large);

        Assert.True(report.WasShrunk);
        Assert.Contains(ShrinkReport.OtherScheduleWarning, CauseText.Of(report));
        Assert.InRange(report.Outcome.Result.Steps, 1, 10);
        Assert.InRange(report.Run!.Events.Count(static one => one is { Kind: TraceKind.Boot, First: 1, Machine: ['n', _] }), 2, 3);
    }

    [Fact]
    public void Every_candidate_of_shrinking_can_be_saved_and_read()
    {
        for (ulong seed = 1; seed <= 10; seed++)
        {
            var drawn = (ConsensusPlan)Cores.Plan(new ScenarioRequest { Seed = seed, Profile = Profiles.Lite });
            _ = new ScriptReduction(ScriptReduction.ScriptOf(drawn, IfCommits)!, IfCommits, static () => true).Reduce();
        }

        static ScenarioOutcome? IfCommits(object plan)
        {
            ScenarioOutcome outcome = Cores.Run(Request, plan);
            var played = (List<CoreStep>)outcome.Details!;
            Assert.Equal(played, played.Select(CoreStepText.Write).Select(CoreStepText.Read));
            return outcome.Result.Counters.GetValueOrDefault("cluster.commits") > 2 ? outcome : null;
        }
    }

    private static CauseReport CauseOf(ConsensusPlan plan) =>
        new CauseSearch(new NoSnapshots(), FailingCase.Of(1, plan), new CauseOptions { Time = TimeSpan.FromHours(1) })
            .Run(TestContext.Current.CancellationToken)!;

    private static List<TraceRecord> EventsOf(ConsensusPlan plan)
    {
        List<TraceRecord> events = [];
        Assert.Null(Cores.Run(Request with { TraceListener = events.Add }, plan).Result.Violation);
        return events;
    }

    /// <summary>The scenario with a further check, which the correct core fails: no node may install a snapshot.</summary>
    private sealed class NoSnapshots : IScriptedScenario
    {
        private readonly IScriptedScenario _cores = Cores;

        public string Name => Cores.Name;

        public string Description => Cores.Description;

        public IReadOnlyList<string> RequiredProbes => [];

        public Type PlanType => Cores.PlanType;

        public object Plan(ScenarioRequest request) => Cores.Plan(request);

        public bool HasScript(object plan) => _cores.HasScript(plan);

        public IEnumerable<PlanElement> ElementsOf(object plan) => _cores.ElementsOf(plan);

        public ShrinkReport? Shrink(ShrinkLoop loop, CancellationToken cancellation) => _cores.Shrink(loop, cancellation);

        public ScenarioOutcome Run(ScenarioRequest request) => Run(request, Plan(request));

        public ScenarioOutcome Run(ScenarioRequest request, object plan)
        {
            ScenarioOutcome outcome = Cores.Run(request, plan);
            var violation = new Violation(ViolationClass.Safety, "test.snapshot", "a node has installed a snapshot");
            return outcome.Result.Probes.ContainsKey("raft.snapshot-installed")
                ? outcome with { Result = outcome.Result with { Violation = violation } } : outcome;
        }
    }
}
