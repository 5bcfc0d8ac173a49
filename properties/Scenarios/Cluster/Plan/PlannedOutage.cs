using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Plan;

/// <summary>Faults of a minority of the voters that outlast the other faults. The majority must serve clients.</summary>
/// <param name="Faults">The faults.</param>
/// <param name="First">Selects the first node that they affect. The next nodes follow, as long as a majority remains.</param>
/// <param name="Ordinal">Selects among the nodes that match <paramref name="First"/>.</param>
/// <param name="Operations">How many operations each client must complete.</param>
public sealed record PlannedOutage(LastingFaults Faults, FaultTarget First, int Ordinal, int Operations)
{
    private const int OrdinalBound = 840;
    private const int LinkBits = 30;

    private static readonly MachineFaultKind[] Kinds =
    [
        Crash, PowerLoss, Pause, CutOff, CutFromPeers, OneWayCut, Clog, DiskStall, Stop, DiskFull, FailingDevice, ResetConnections, Starve,
    ];

    /// <summary>
    /// A partial partition: one bit for each direction of each link of the affected nodes, which cuts it. The majority stays connected, and
    /// clients reach every node.
    /// </summary>
    public int CutLinks { get; init; }

    /// <summary>Whether the faults are so long, and follow each other so closely, that an affected leader cannot stay in office.</summary>
    public bool LeavesNoTimeToServe { get; init; }

    /// <summary>
    /// Whether it waits for the workloads' checks of a healed cluster, because it may restart a member that is stuck. Otherwise it begins
    /// at once, so that the recovery itself has only a bare quorum.
    /// </summary>
    public bool FollowsRecovery { get; init; }

    /// <summary>Whether an affected leader may stay in office without serving clients: it is only slow, or recovers in between.</summary>
    internal bool MayKeepLeader =>
        !LeavesNoTimeToServe && (Faults.Duration > TimeSpan.Zero || Faults.Kinds is [Clog or DiskStall or Starve, ..]);

    /// <summary>Draws an outage for half of the runs, and a load for the recovery, unless the plan has its own.</summary>
    internal static ClusterPlan AddTo(ClusterPlan plan, Func<string, int, int> draw) => plan with
    {
        Outage = plan.Outage
            ?? draw("outage", 6) switch { 1 => Draw(draw, plan.ElectionTimeout), 2 or 3 => DrawBareQuorum(draw), _ => null },
        RecoveryLoad = plan.RecoveryLoad == RecoveryLoad.Clients ? (RecoveryLoad)draw("recovery-load", 3) : plan.RecoveryLoad,
    };

    /// <summary>Draws one fault that never ends, or two long ones that follow each other without a pause.</summary>
    internal static PlannedOutage DrawWithoutPauses(Func<string, int, int> draw)
    {
        MachineFaultKind[] kinds = [Crash, PowerLoss, Pause, CutOff];
        MachineFaultKind Kind() => kinds[draw("outage.kind", kinds.Length)];
        LastingFaults faults = draw("outage.repeats", 3) == 1
            ? new() { Kinds = [Kind(), Kind()], Duration = TimeSpan.FromSeconds(3 + draw("outage.duration", 5)) }
            : new() { Kinds = [Kind()] };
        return new(faults, FaultTarget.Numbered, draw("outage.ordinal", OrdinalBound), Operations: 2)
        {
            LeavesNoTimeToServe = true, FollowsRecovery = true,
        };
    }

    /// <summary>Draws one of the weakest conditions for progress: only a bare quorum runs, or only a bare quorum is connected.</summary>
    private static PlannedOutage DrawBareQuorum(Func<string, int, int> draw)
    {
        FaultTarget first = draw("bare-quorum.first", 2) == 0 ? FaultTarget.Leader : FaultTarget.Numbered;
        var outage = new PlannedOutage(new LastingFaults(), first, draw("bare-quorum.ordinal", OrdinalBound), Operations: 2);

        // A quarter of the directions is cut, which breaks almost half of the links.
        return draw("bare-quorum.partition", 2) == 1
            ? outage with { CutLinks = draw("bare-quorum.links", 1 << LinkBits) & draw("bare-quorum.links", 1 << LinkBits) }
            : outage with { Faults = new LastingFaults { Kinds = [PowerLoss] } };
    }

    /// <summary>Draws one fault that never ends, or a cycle of up to four.</summary>
    private static PlannedOutage Draw(Func<string, int, int> draw, TimeSpan electionTimeout)
    {
        bool repeats = draw("outage.repeats", 2) == 1;
        int kinds = repeats ? 1 + draw("outage.kinds", 4) : 1;
        var faults = new LastingFaults
        {
            Kinds = [.. Enumerable.Range(0, kinds).Select(_ => Kinds[draw("outage.kind", Kinds.Length)])],
            Duration = repeats ? electionTimeout * (1 + draw("outage.duration", 8)) / 2 : TimeSpan.Zero,
            Interval = repeats ? electionTimeout * draw("outage.interval", 5) / 2 : TimeSpan.Zero,
            Argument = draw("outage.argument", 2 * OrdinalBound) - OrdinalBound,
        };
        FaultTarget first = draw("outage.first", 2) == 0 ? FaultTarget.Leader : FaultTarget.Follower;
        return new PlannedOutage(faults, first, draw("outage.ordinal", OrdinalBound), 2 << draw("outage.operations", 4));
    }

    /// <summary>The faults that <see cref="CutLinks"/> selects.</summary>
    internal IEnumerable<Fault> CutsOf(IReadOnlyList<Machine> faulty, IReadOnlyList<Machine> all)
    {
        IEnumerable<Fault> cuts =
            from sender in all
            from receiver in all
            where sender != receiver && (faulty.Contains(sender) || faulty.Contains(receiver))
            select new Fault(OneWayCut, [sender], Duration: null) { Others = [receiver] };
        return cuts.Where((_, link) => ((CutLinks >> (link % LinkBits)) & 1) == 1);
    }
}
