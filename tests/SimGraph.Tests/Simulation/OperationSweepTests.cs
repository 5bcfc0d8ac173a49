using SimGraph.Properties;
using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Simulation.Trace;
using Xunit;
using static SimGraph.Tests.Simulation.SweepScenario;

namespace SimGraph.Tests.Simulation;

public sealed class OperationSweepTests
{
    private const int Steps = 40;

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public void A_loop_is_interrupted_after_each_of_its_marked_steps(int millisecondsPerStep) =>
        Assert.Equal(Enumerable.Range(1, Steps), InterruptedSteps("copy.step", millisecondsPerStep));

    [Fact]
    public void Another_probe_marks_no_steps() => Assert.DoesNotContain(Steps / 2, InterruptedSteps("copy", millisecondsPerStep: 0));

    [Fact]
    public void Steps_without_a_wait_between_them_are_swept_once()
    {
        var steps = new OperationSteps(seed: 1);
        foreach (long schedulerStep in (long[])[5, 5, 5, 6])
        {
            steps.Add(default(SweepPoint) with { Step = schedulerStep });
        }

        Assert.Equal([5L, 6L], steps.Points.Select(static point => point.Step));
    }

    [Theory, Nightly("seeds")]
    [InlineData("cluster", "repl.snapshot-send repl.snapshot-receive raft.membership")]
    [InlineData("fanout", "fanout.state-send fanout.state-receive")]
    [InlineData("backup", "backup.serve backup.take backup.extend backup.restore backup.replay")]
    [InlineData("http", "http.index http.upload http.import http.stream")]
    public void The_scenarios_offer_the_steps_of_their_operations(string name, string operations)
    {
        IScenario scenario = ScenarioCatalog.All.Single(listed => listed.Name == name);
        List<string> missing = [.. operations.Split(' ')];
        for (ulong seed = 1; seed <= 100 && missing.Count > 0; seed++)
        {
            RunWindows windows = WindowsOf(scenario, seed);
            missing.RemoveAll(operation => windows.Operations.ContainsKey(StableHash.Of($"{operation}.step")));
        }

        Assert.Empty(missing);
    }

    [Theory, Nightly("seeds")]
    [InlineData("backup.take.step")]
    [InlineData("backup.replay.step")]
    public void A_sweep_stops_the_machine_that_takes_and_restores_backups(string probe)
    {
        var scenario = new BackupScenario();
        (ulong seed, OperationSteps? steps) = Enumerable.Range(1, 100)
            .Select(number => ((ulong)number, Steps: WindowsOf(scenario, (ulong)number).Operations
                .GetValueOrDefault(StableHash.Of(probe))))
            .First(static run => run.Steps is not null);
        SweepPoint point = steps!.Points[0];
        var sweep = new Sweep(seed, [SweepFault.All.Single(static fault => fault.Kind == MachineFaultKind.Stop).At(point, 0)]);
        var plan = (ClusterPlan)Sweep.PlanOf(scenario, seed, Profiles.Swarm, string.Join(' ', sweep.ToNumbers()))!;

        List<TraceRecord> trace = [];
        ScenarioOutcome outcome = scenario.Run(new ScenarioRequest { Seed = seed, TraceListener = trace.Add }, plan);

        Assert.Null(outcome.Result.Violation);
        TraceRecord injected = Assert.Single(trace, record => record.Kind == TraceKind.Fault && record.Text == sweep.Faults[0].ToString());
        Assert.Equal(("b", point.Step + 1), (injected.Machine, injected.Step));
    }

    private static RunWindows WindowsOf(IScenario scenario, ulong seed)
    {
        var windows = new RunWindows(seed);
        scenario.Run(new ScenarioRequest { Seed = seed, Windows = windows });
        return windows;
    }

    private static SortedSet<int> InterruptedSteps(string probe, int millisecondsPerStep)
    {
        var scenario = new LoopScenario(probe, TimeSpan.FromMilliseconds(millisecondsPerStep));
        var options = new ExplorerOptions { Seeds = 1_000, Jobs = 1, Sweeps = Sweep.PlannerFor(scenario, Profiles.Swarm) };
        Assert.Empty(new Explorer(scenario, options).Run(TestContext.Current.CancellationToken).Violations);
        return scenario.Interrupted;
    }

    private sealed class LoopScenario(string probe, TimeSpan stepTime) : ScriptedScenario<SweptPlan>
    {
        public override string Name => "loop";

        public override string Description => "a loop that every run executes, and no seed interrupts";

        public override IReadOnlyList<string> RequiredProbes => [];

        public SortedSet<int> Interrupted { get; } = [];

        protected override SweptPlan Draw(PlanChoices choices, string profile) => new() { SafetyTime = TimeSpan.FromSeconds(5) };

        protected override Task PlayAsync(World world, IPlatform harness, SweptPlan plan)
        {
            var loop = new Loop(world.AddMachine("a", new MachineOptions()), probe, stepTime, Interrupted);
            return new LoopRun(world, harness, plan, loop).RunAsync();
        }
    }

    private sealed class LoopRun : ScriptedRun
    {
        public LoopRun(World world, IPlatform harness, SweptPlan plan, Loop loop)
            : base(world, harness, plan) => Add(loop);

        protected override IReadOnlyList<MachineFaultKind> SweptKinds => [MachineFaultKind.Crash];

        protected override Task RecoverAsync() => Harness.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
    }

    private sealed class Loop(Machine machine, string probe, TimeSpan stepTime, SortedSet<int> interrupted) : IMachineProgram
    {
        private int _done;

        public Machine Machine => machine;

        public void Boot() => machine.Boot(async (platform, stop) =>
        {
            if (_done > 0)
            {
                interrupted.Add(_done);
                return;
            }

            while (_done < Steps)
            {
                _done++;
                platform.Probes.Reachable(probe);
                await Task.Yield();
                await platform.Clock.DelayAsync(stepTime, stop);
            }

            _done = 0;
        });
    }
}
