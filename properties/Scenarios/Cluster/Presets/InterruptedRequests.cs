using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Short plans of the scenario <c>http</c> in which a member gives up in the middle of a request, and must say what it has done. Its limits
/// are short and the clients are patient, because the response to a client that has left is never judged.
/// </summary>
internal static class InterruptedRequests
{
    private const int Interruptions = 12;
    private const int ImportSteps = 40;

    private static readonly TimeSpan SafetyTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Outage = TimeSpan.FromMilliseconds(900);

    private static readonly ImmutableArray<(string Event, MachineFaultKind Kind)> Faults =
    [
        ("graph.unbounded-delete", CutFromPeers), ("graph.unbounded-delete", Stop),
        ("http.import.step", CutFromPeers), ("http.import.step", Stop),
        ("http.index.step", Stop),

        // The cluster answers, but the task of the request continues only after its time limit.
        ("client.concurrent-requests", Starve),
        (WireExchange.StreamProbeOf("scan"), StopOnHungDisk), (WireExchange.StreamProbeOf("query"), StopOnHungDisk),
        ("flush", SlowDiskCall), ("flush", Stop), ("flush", PowerLoss),
    ];

    public static ClusterPlan Draw(ClusterPlan shape, Func<string, int, int> draw) => shape with
    {
        SafetyTime = SafetyTime,
        ReadsFromDisk = true,
        FlushEntries = 20,

        // Only a chance point makes the deletion of a small node unbounded.
        ChancePoints = draw("interrupted-requests.chance-points", 2) == 1,
        Http = new HttpPlan
        {
            Clients = 3,
            ThinkTimeMax = TimeSpan.FromMilliseconds(150),
            Companions = 10,
            Imports = true,
            WaitsForImports = true,
            Deletes = true,
            StepSize = 2,
            ClusterClients = HttpPlanner.ClusterClientsMax,
            RequestLimit = TimeSpan.FromMilliseconds(800),
            ClusterLimit = TimeSpan.FromMilliseconds(400 << draw("interrupted-requests.cluster-limit", 3)),
            DrainLimit = TimeSpan.FromMilliseconds(1 << (2 * draw("interrupted-requests.drain-limit", 5))),
        },
        Triggers = [.. Enumerable.Range(0, Interruptions).Select(_ => DrawInterruption(draw))],
    };

    private static TriggeredFault<MachineFaultKind> DrawInterruption(Func<string, int, int> draw)
    {
        (string name, MachineFaultKind kind) = Faults[draw("interrupted-requests.kind", Faults.Length)];

        // Each client imports only once, at the start, and the first steps of an import write no element.
        bool isImport = name == "http.import.step";
        TimeSpan from = isImport ? TimeSpan.Zero : SafetyTime * draw("interrupted-requests.from", 100) / 100;
        int argument = kind == Starve ? (int)StarvationTarget.Task : (int)Outage.TotalMilliseconds;
        return new(from, name, draw("interrupted-requests.skip", isImport ? ImportSteps : 6), Machine: 0, kind, argument, Outage);
    }
}
