using System.Globalization;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Services;
using SimGraph.Properties.Linearizability;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Soak.Tools.Shipped;

/// <summary>The database server as it ships, under faults. The history of its clients must be linearizable.</summary>
/// <param name="cluster">The programs of the cluster.</param>
/// <param name="runTimeout">Real time that a run may take.</param>
internal sealed class ShippedScenario(ShippedCluster cluster, TimeSpan runTimeout)
    : HostedScenario(cluster.Plan(ShippedCluster.NodesMax, IncidentKind.Membership))
{
    public const string ShippedName = "shipped";
    public static readonly TimeSpan DefaultRunTimeout = TimeSpan.FromMinutes(10);
    private const int DurationMillisecondsMax = 3_000;
    private static readonly CheckLimits Limits = new() { StepsMax = 5_000_000, MemoryBytesMax = 256L << 20 };
    private static readonly IncidentKind[] Incidents = Enum.GetValues<IncidentKind>();

    // The seeds in properties/planted/reverted/index.txt depend on this list.
    private static readonly MachineFaultKind[] Kinds =
    [
        Crash, PowerLoss, Stop, Pause, CutOff, Partition, DiskFull, DiskStall, ReadError, WriteError, FailedFlush, StatError, DnsFailure,
        DnsStall, DeadAddress, StorageOutage, StartTwice,
    ];

    public override string Name => ShippedName;

    public override string Description => "simgraph-server as it ships";

    protected override string HistoryMachine => ShippedCluster.Clients;

    public override string ToOptions() => runTimeout == DefaultRunTimeout ? "--shipped"
        : string.Create(CultureInfo.InvariantCulture, $"--shipped --run-limit {runTimeout.TotalSeconds:0}s");

    public override RunResult Judge(RunResult result, string[] history)
    {
        JudgedHistory judged = HistoryModels.All.Single(static model => model.Name == "graph")
            .Judge("history", UnobservedWrites.MarkAsFailed(history), Limits);
        HistoryReport report = judged.Verdict;
        return result with
        {
            Counters = new Dictionary<string, long>(result.Counters)
            {
                ["history.operations"] = report.Operations,
                ["history.unknown"] = report.Verdict == Verdict.Unknown ? 1 : 0,
            },
            Violation = report.Verdict != Verdict.NotLinearizable ? null : new Violation(
                ViolationClass.Safety, "history.not-linearizable", judged.Explain(Limits, false).Explanation!, result.Steps,
                result.VirtualTime),
        };
    }

    protected override HostedPlan Draw(PlanChoices choices, string profile)
    {
        int nodes = ShippedCluster.NodesMin + choices.Draw("nodes", ShippedCluster.NodesMax - ShippedCluster.NodesMin + 1);
        int count = profile switch { Profiles.Performance => 0, Profiles.Lite => 3, Profiles.Brutal => 12, _ => 6 };
        ServiceFault[] faults = [.. Enumerable.Range(0, count).Select(_ => DrawFault(choices, nodes + 1)).OrderBy(static one => one.At)];
        HostedPlan plan = cluster.Plan(nodes, Incidents[choices.Draw("incident", Incidents.Length)]);
        return WithProfile(plan with { RunTimeout = runTimeout, Services = plan.Services! with { Faults = faults } }, profile);
    }

    private static ServiceFault DrawFault(PlanChoices choices, int services) => new(
        Kinds[choices.Draw("fault.kind", Kinds.Length)],
        choices.Draw("fault.service", services),
        TimeSpan.FromMilliseconds(choices.Draw("fault.at", (ShippedCluster.FaultSeconds * 1000) - DurationMillisecondsMax)),
        TimeSpan.FromMilliseconds(1 + choices.Draw("fault.duration", DurationMillisecondsMax)));
}
