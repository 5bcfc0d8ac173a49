using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Network;

namespace SimGraph.Tests.Replication;

/// <summary>
/// Addresses and options of a cluster with fixed members (n1, n2 and so on), for scenarios that test the cluster's clients.
/// </summary>
internal sealed class FixedCluster(int count, int flushEntries)
{
    public const string Id = "simulated";
    private const int NodePort = 7000;
    private const int PublishPort = 9090;
    private const int ControlPort = 9091;
    private const int ForwardPort = 9092;

    private readonly ImmutableSortedDictionary<NodeId, NetworkAddress> _members = Enumerable.Range(1, count)
        .ToImmutableSortedDictionary(static number => new NodeId(number), static number => new NetworkAddress($"n{number}", NodePort));

    /// <summary>The state machine options of members and read replicas.</summary>
    public StateMachineOptions State { get; init; } = new();

    /// <summary>Changes the options of each member.</summary>
    public Func<ReplicaOptions, ReplicaOptions> Configure { get; init; } = static options => options;

    public IEnumerable<string> Hosts => _members.Values.Select(static address => address.Host);

    public static FanoutSource Source(string host) => new(new NetworkAddress(host, PublishPort), new NetworkAddress(host, ControlPort));

    public static ForwardingTarget Target(string host) =>
        new(new NetworkAddress(host, ForwardPort), new NetworkAddress(host, ControlPort));

    public ReplicaOptions Member(string host) => Configure(new()
    {
        Self = _members.First(member => member.Value.Host == host).Key,
        Members = _members,
        ClusterId = Id,
        HeartbeatInterval = TimeSpan.FromMilliseconds(100),
        ElectionTimeout = TimeSpan.FromMilliseconds(500),
        FlushEntries = flushEntries,
        State = State,
    });

    public ClientOptions Client() => new()
    {
        Addresses = [.. _members.Values],
        ClusterId = Id,
        RequestLimit = TimeSpan.FromSeconds(2),
        OperationLimit = TimeSpan.FromSeconds(5),
    };

    public PublisherOptions Publisher(string host) => new()
    {
        PublishAddress = new NetworkAddress(host, PublishPort),
        ControlAddress = new NetworkAddress(host, ControlPort),
        ForwardAddress = new NetworkAddress(host, ForwardPort),
        Cluster = Client(),
    };

    public ReadReplicaOptions ReadReplica(string name) =>
        new() { Name = name, Sources = [.. Hosts.Select(Source)], ClusterId = Id, FlushEntries = flushEntries, State = State };
}
