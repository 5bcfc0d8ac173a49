using System.Collections.Immutable;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads.Http;
using SimGraph.Properties.Http;
using SimGraph.Simulation.Faults;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties.Cluster.Presets;

/// <summary>
/// Short plans of the scenario <c>http</c> in which a member gives up in the middle of a request, and must say what it has done. Its limits
/// are short and the clients are patient, because the response to a client that has left is never judged.
/// </summary>
internal static class InterruptedRequests
{
    private const int Interruptions = 12;

    private static readonly TimeSpan SafetyTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Outage = TimeSpan.FromMilliseconds(900);

    private static readonly ImmutableArray<(string Event, MachineFaultKind Kind)> Faults =
    [
        ("graph.unbounded-delete", CutFromPeers), ("graph.unbounded-delete", Stop),
        ("http.import.step", CutFromPeers), ("http.import.step", Stop),
        ("http.index.step", Stop),
        (WireExchange.StreamProbeOf("scan"), StopOnHungDisk), (WireExchange.StreamProbeOf("query"), StopOnHungDisk),
        ("flush", SlowDiskCall), ("flush", Stop), ("flush", PowerLoss),
    ];

    public static ClusterPlan Draw(ClusterPlan shape, Func<string, int, int> draw) => shape with
    {
        SafetyTime = SafetyTime,
        ReadsFromDisk = true,
        FlushEntries = 20,
        Http = new HttpPlan
        {
            Clients = 3,
            ThinkTimeMax = TimeSpan.FromMilliseconds(150),
            Companions = 10,
            Imports = true,
            WaitsForImports = true,
            Deletes = true,
            StepSize = 2,
            ClusterClients = shape.Http!.ClusterClients,
            RequestLimit = TimeSpan.FromMilliseconds(800),
            ClusterLimit = TimeSpan.FromMilliseconds(400 << draw("interrupted-requests.cluster-limit", 3)),
            DrainLimit = TimeSpan.FromMilliseconds(1 << (2 * draw("interrupted-requests.drain-limit", 5))),
        },
        Triggers = [.. Enumerable.Range(0, Interruptions).Select(_ => DrawInterruption(draw))],
    };

    private static TriggeredFault<MachineFaultKind> DrawInterruption(Func<string, int, int> draw)
    {
        (string name, MachineFaultKind kind) = Faults[draw("interrupted-requests.kind", Faults.Length)];

        // Each client imports only once, at the start.
        TimeSpan from = name == "http.import.step" ? TimeSpan.Zero : SafetyTime * draw("interrupted-requests.from", 100) / 100;
        return new(from, name, draw("interrupted-requests.skip", 6), Machine: 0, kind, (int)Outage.TotalMilliseconds, Outage);
    }
}
