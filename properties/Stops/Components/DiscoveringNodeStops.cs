using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Stops a node that knows the other voters only by their ids, before and after it has found them.</summary>
internal sealed class DiscoveringNodeStops : DatabaseSubject
{
    private const int DiscoveryPort = 9200;

    public override string Name => "ReplicaNode with discovery";

    public override TimeSpan Bound => Options(1).StopBound;

    public override string BoundNote => "`StopBound`";

    public override IReadOnlyList<StopFault> Faults => [.. NetworkFaults, .. PortFaults, .. DiskFaults];

    public override IReadOnlyList<string> States => ["starting", "searching", "in a cluster"];

    public override double Pace => 0.7;

    public override string MachineName => "n1";

    public override Task PrepareAsync(StopLab lab)
    {
        ClusterAround.BootNode(lab, Options(2));
        return Task.CompletedTask;
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) =>
        new Component(lab, new ReplicaNode(platform, Options(1)).TellToFound());

    private static ReplicaOptions Options(int node) => ClusterAround.Options(node, founders: 0) with
    {
        VotersToFind = [new NodeId(1), new NodeId(2)],
        AdvertisedAddress = ClusterAround.AddressOf(node),
        Discovery = new NodeDiscoveryOptions
        {
            ListenAddress = ClusterAround.AddressOf(node, DiscoveryPort),
            Seeds = [ClusterAround.AddressOf(2, DiscoveryPort)],
        },
    };

    private sealed class Component(StopLab lab, ReplicaNode node) : StopComponent
    {
        public override string State => node.Status is { Leader: not null } ? "in a cluster" : "searching";

        public override Task StartAsync(CancellationToken cancellationToken) => node.StartAsync(cancellationToken);

        public override Task StopAsync(int way) => node.StopAsync();

        public override bool IsAnswer(Exception exception) =>
            DiskFaults.Contains(lab.Plan.Fault) && (IsDiskFailure(exception) || exception is WriteAheadLogException or LsmException);

        public override bool IsRefusal(Exception exception) => exception is OperationCanceledException;
    }
}
