using SimGraph.Properties.Cluster;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Runs consensus cores without disks, sockets or tasks, which allows many more elections and membership changes per second.
/// </summary>
public sealed class ConsensusCoresScenario : WorldScenario<ConsensusPlan>, IProtocolSource, IScriptedScenario, IDescribedProbes
{
    public override string Name => "consensus";

    public override string Description => "the database's Raft algorithm alone, with elections, membership changes and drifting clocks";

    public override long RunsForProbes => 2000;

    public override IReadOnlyList<string> RequiredProbes { get; } =
    [
        "raft.append-rejected", "raft.appends-pipelined", "raft.campaign-at-request", "raft.election-timed-out-split-vote",
        "raft.leader-elected", "raft.leader-removed-itself", "raft.leader-stepped-down-without-quorum", "raft.membership-rolled-back",
        "raft.pre-vote-rejected", "raft.proposal-refused-uncommitted-full", "raft.snapshot-already-in-log", "raft.snapshot-installed",
        "raft.snapshot-needed", "raft.snapshot-stale", "raft.stale-term-message", "raft.suffix-truncated", "raft.transfer-begun",
        "raft.transfer-timed-out", "raft.vote-request-ignored", "raft.yielded-to-priority", "raft.lease-expired",
        "raft.identities-recorded", "raft.message-of-another-incarnation", "raft.message-for-another-folder",
    ];

    IReadOnlyList<IProtocol> IProtocolSource.Protocols => DatabaseProtocols.All;

    string? IDescribedProbes.DescribeProbe(string name) => ProbeDescriptions.Of(name);

    public override ScenarioOutcome Run(ScenarioRequest request, ConsensusPlan plan)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(plan);
        StepOperands.RequireKnownNodes(plan);
        CoreTrace? trace = request.TraceListener is { } listener ? new CoreTrace(listener) : null;
        List<CoreStep>? played = plan.RecordsSteps ? [] : null;
        WorldOptions options = request.ToWorldOptions() with { TraceListener = trace is null ? null : trace.Forward };
        return Run(options, plan, (world, harness) => PlayAsync(world, harness, plan, trace, played)) with { Details = played };
    }

    ShrinkReport? IShrinkingScenario.Shrink(ShrinkLoop loop, CancellationToken cancellation) => loop.Run(new ScriptPasses(), cancellation);

    bool IScriptedScenario.HasScript(object plan) => ((ConsensusPlan)plan).Listed is not null;

    IEnumerable<PlanElement> IScriptedScenario.ElementsOf(object plan) => ScriptElements.Of((ConsensusPlan)plan);

    protected override ConsensusPlan Draw(PlanChoices choices, string profile) => new(
        choices.Draw("schedule", int.MaxValue),
        1 + choices.Draw("founders", 7),
        profile switch { Profiles.Performance => 0, Profiles.Lite => 500, Profiles.Brutal => 10_000, _ => 3_000 },
        choices.Draw("leases", 3) == 1,
        choices.Draw("drift", 101))
    {
        ReactionPercent = 25 * choices.Draw("reactions", 3),
        LosesDisks = choices.Draw("lost-disks", 3) == 1,
        ShortAppendPercent = choices.Draw("short-appends", 5) switch { 1 => 20, 2 => 50, _ => 0 },
    };

    // A script must leave nothing to chance. The step Shorten has the effect of the core's only chance point.
    protected override WorldOptions Configure(WorldOptions options, ConsensusPlan plan) => options with { ChancePoints = false };

    protected override Task PlayAsync(World world, IPlatform harness, ConsensusPlan plan) =>
        PlayAsync(world, harness, plan, trace: null, played: null);

    private static async Task PlayAsync(World world, IPlatform harness, ConsensusPlan plan, CoreTrace? trace, List<CoreStep>? played)
    {
        var cluster = new CoreCluster(plan, harness.Probes, plan.Clocks, trace) { Played = played, World = world };
        Exemption.Show(Restrictions.All, world);
        Restrictions.LeaseClocks.AppliesIf(plan.HasLeases, world);
        try
        {
            foreach (CoreStep step in plan.Listed ?? new CoreSchedule(plan, cluster).Steps())
            {
                if (!world.Scheduler.TryBeginStep())
                {
                    await Task.Yield();
                }

                trace?.Step = world.Scheduler.Steps;
                if (step.IsRecovery)
                {
                    world.Trace.Emit(
                        TraceKind.Phase, machine: null, (long)cluster.Checker.CommittedIndex, cluster.Checker.ReadsConfirmed, "heal");
                }

                bool isOmitted = world.Options.Variation?.OmitsFaultsIn(world.Scheduler.Steps) is true
                    && CoreStepText.FaultOf(step.Kind) is not null;
                cluster.Play(isOmitted ? ScriptElements.Omitted(step) : step);
            }

            CountPromises(world, cluster);
        }
        catch (ProtocolViolationException broken)
        {
            if (broken.Violation.Class == ViolationClass.Safety)
            {
                trace?.ShowLastInput();
            }

            world.Fail(broken.Violation);
        }
        catch (InvariantViolationException)
        {
            trace?.ShowLastInput();
            throw;
        }
        finally
        {
            Count(world, cluster);
        }
    }

    private static void CountPromises(World world, CoreCluster cluster)
    {
        ProtocolChecker checker = cluster.Checker;
        world.CountPromise("no term has two leaders, and no committed entry is lost or changed", checker.CommittedIndex > 0);
        world.CountPromise("a read sees everything that was committed before it", checker.ReadsConfirmed > 0);
        world.CountPromise("the nodes make progress again when the faults end", cluster.CountOf(CoreStepKind.Recover) > 0);
    }

    private static void Count(World world, CoreCluster cluster)
    {
        foreach (CoreStepKind kind in Enum.GetValues<CoreStepKind>())
        {
            if (CoreStepText.FaultOf(kind) is { } fault && cluster.CountOf(kind) > 0)
            {
                world.CountFaults(fault, cluster.CountOf(kind));
            }
        }

        if (cluster.HasDelayed)
        {
            world.CountFault(ScriptElements.Delays);
        }

        world.Count("cluster.commits", (long)cluster.Checker.CommittedIndex);
        world.Count("consensus.membership-changes", cluster.Checker.MembershipChanges);
        world.Count("consensus.disks-lost", cluster.CountOf(CoreStepKind.LoseDisk));
        world.Count("consensus.resignations", cluster.CountOf(CoreStepKind.Resign));
        world.Count("consensus.reads", cluster.Checker.ReadsConfirmed);
        world.Count("consensus.reads-failed", cluster.Checker.ReadsFailed);
        world.Count("consensus.reads-by-lease", cluster.Checker.LeaseReads);
    }
}
