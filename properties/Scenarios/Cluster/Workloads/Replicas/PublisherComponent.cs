using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>Publishes the entries of a member, on the same ports on every machine.</summary>
internal sealed class PublisherComponent(IPlatform platform, PublisherOptions options) : MemberComponent
{
    private const int PublishPort = 9090;
    private const int ControlPort = 9091;
    private const int ForwardPort = 9092;

    /// <summary>The scopes of the publisher and of its message sockets.</summary>
    public static IReadOnlyList<string> Scopes { get; } = ["publisher", "socket-"];

    public CommittedPublisher Publisher { get; } = new(platform, options);

    public static FanoutSource Source(string host) => new(new NetworkAddress(host, PublishPort), new NetworkAddress(host, ControlPort));

    public static ForwardingTarget Target(string host) =>
        new(new NetworkAddress(host, ForwardPort), new NetworkAddress(host, ControlPort));

    public static PublisherOptions OptionsOf(string host, ClusterUnderTest cluster) => new()
    {
        PublishAddress = new NetworkAddress(host, PublishPort),
        ControlAddress = new NetworkAddress(host, ControlPort),
        ForwardAddress = new NetworkAddress(host, ForwardPort),
        Cluster = cluster.ClientOfServer,
    };

    /// <summary>A read replica that may follow any node, and has the members' options for its state.</summary>
    public static ReadReplicaOptions FollowerOf(string name, ClusterUnderTest cluster) => new()
    {
        Name = name,
        Sources = [.. cluster.Nodes.Select(static node => Source(node.Machine.Name))],
        ClusterId = ClusterUnderTest.ClusterId,
        FlushEntries = cluster.Nodes[0].Options.FlushEntries,
        State = cluster.Nodes[0].Options.State,
    };

    public override IReplicaObserver Tap(IReplicaObserver inner) => Publisher.Tap(inner);

    public override Task StartAsync(ReplicaNode node, CancellationToken stop) => Publisher.StartAsync(node, stop);

    public override Task StopAsync() => Publisher.StopAsync();
}
