using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Runs consensus cores without disks, sockets or tasks, which allows many more elections and membership changes per second.
/// </summary>
public sealed class ConsensusCoresScenario : WorldScenario<ConsensusPlan>, IProtocolSource
{
    internal const int HealingRoundsMax = 300;

    public override string Name => "consensus";

    public override string Description => "consensus cores alone, with membership changes, learners, leases, transfers and drifting clocks";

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

    public override ScenarioOutcome Run(ScenarioRequest request, ConsensusPlan plan)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (request.TraceListener is not { } listener)
        {
            return base.Run(request, plan);
        }

        var trace = new CoreTrace(listener);
        return Run(
            request.ToWorldOptions() with { TraceListener = trace.Forward }, plan,
            (world, harness) => PlayAsync(world, harness, plan, trace));
    }

    protected override ConsensusPlan Draw(PlanChoices choices, string profile) => new(
        choices.Draw("schedule", int.MaxValue),
        1 + choices.Draw("founders", 7),
        profile switch { Profiles.Performance => 0, Profiles.Lite => 500, Profiles.Brutal => 10_000, _ => 3_000 },
        choices.Draw("leases", 3) == 1,
        choices.Draw("drift", 101))
    {
        ReactionPercent = 25 * choices.Draw("reactions", 3),
        LosesDisks = choices.Draw("lost-disks", 3) == 1,
        ShortAppendPercent = choices.Draw("short-appends", 5) == 1 ? 20 : 0,
    };

    protected override WorldOptions Configure(WorldOptions options, ConsensusPlan plan) => options with { ChancePoints = true };

    protected override Task PlayAsync(World world, IPlatform harness, ConsensusPlan plan) => PlayAsync(world, harness, plan, trace: null);

    private static Task PlayAsync(World world, IPlatform harness, ConsensusPlan plan, CoreTrace? trace)
    {
        CoreClocks? clocks = plan.HasLeases ? new CoreClocks(plan.DriftPercent / 100.0, Spread: plan.DriftPercent / 100.0) : null;
        var cluster = new CoreCluster(plan.Schedule, Math.Max(1, plan.Founders), harness.Probes, clocks, trace, plan.LosesDisks)
        {
            ReactionPercent = plan.ReactionPercent,
            ShortAppendPercent = plan.ShortAppendPercent,
        };
        try
        {
            // The cores have their own network, whose losses the world does not see.
            world.CountFault("consensus.unreliable-network");
            cluster.RunWithFaults(plan.Steps);
            world.Trace.Emit(TraceKind.Phase, machine: null, (long)cluster.Checker.CommittedIndex, cluster.Checker.ReadsConfirmed, "heal");
            cluster.RunUntilHealed(HealingRoundsMax);
        }
        catch (ProtocolViolationException broken)
        {
            world.Fail(broken.Violation);
        }

        world.Count("cluster.commits", (long)cluster.Checker.CommittedIndex);
        world.Count("consensus.membership-changes", cluster.Checker.MembershipChanges);
        world.Count("consensus.disks-lost", cluster.DisksLost);
        world.Count("consensus.reads", cluster.Checker.ReadsConfirmed);
        world.Count("consensus.reads-failed", cluster.Checker.ReadsFailed);
        world.Count("consensus.reads-by-lease", cluster.Checker.LeaseReads);
        return Task.CompletedTask;
    }
}
