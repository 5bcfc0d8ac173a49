using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Stops;
using SimGraph.Storage.Graph;

namespace SimGraph.Tests.Stops.Components;

/// <summary>Boots the members (n1, n2, …) and clients that surround a component under test.</summary>
internal static class ClusterAround
{
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(5);

    public static NetworkAddress AddressOf(int node, int port = 7000) => new($"n{node}", port);

    public static ReplicaOptions Options(int node, int founders) => new()
    {
        Self = new NodeId(node),
        Members = Enumerable.Range(1, founders).ToImmutableSortedDictionary(number => new NodeId(number), number => AddressOf(number)),
        HeartbeatInterval = TimeSpan.FromMilliseconds(100),
        ElectionTimeout = TimeSpan.FromMilliseconds(500),
        FlushEntries = 16,
        SnapshotChunkBytes = 8 << 10,
    };

    public static ClientOptions Client(int members) => new()
    {
        Addresses = [.. Enumerable.Range(1, members).Select(number => AddressOf(number))],
        OperationLimit = OperationTimeout,
    };

    public static PublisherOptions Publishing(int node, params NetworkAddress[] dataCentres) => new()
    {
        PublishAddress = AddressOf(node, 9090),
        ControlAddress = AddressOf(node, 9091),
        ForwardAddress = AddressOf(node, 9092),
        Cluster = Client(node),
        BeatInterval = TimeSpan.FromMilliseconds(100),
        ChunkBytes = 8 << 10,
        DataCentres = [.. dataCentres],
    };

    public static ReadReplicaOptions Following(string name, NetworkAddress? bind = null) => new()
    {
        Name = name,
        Sources = [new FanoutSource(AddressOf(1, 9090), AddressOf(1, 9091))],
        BindAddress = bind,
        ReportInterval = TimeSpan.FromMilliseconds(100),
        RequestLimit = TimeSpan.FromMilliseconds(500),
        FlushEntries = 16,
    };

    public static ForwardingOptions Forwarding(string name) => new()
    {
        Name = name,
        Targets = [new ForwardingTarget(AddressOf(1, 9092), AddressOf(1, 9091))],
        ReplyLimit = TimeSpan.FromSeconds(1),
        OperationLimit = OperationTimeout,
    };

    /// <summary>A write of this many bytes.</summary>
    public static GraphCommand Write(int bytes) =>
        new(new CreateNode(LabelSet.Of("written"), PropertyMap.Of(("text", PropertyValue.From(new string('x', bytes))))));

    /// <summary>Boots a member after a delay, optionally with a publisher.</summary>
    public static Machine BootNode(
        StopLab lab, ReplicaOptions options, TimeSpan after = default, PublisherOptions? publishing = null,
        Action<ReplicaNode>? started = null) =>
        lab.BootPeer($"n{options.Self.Value}", async (platform, stop) =>
        {
            CommittedPublisher? publisher = publishing is null ? null : new CommittedPublisher(platform, publishing);
            var node = new ReplicaNode(platform, options, publisher?.Tap()).TellToFound(CancellationToken.None);
            try
            {
                await platform.Clock.DelayAsync(after, stop);
                await node.StartAsync(stop);
                started?.Invoke(node);
                await (publisher?.StartAsync(node, stop) ?? Task.CompletedTask);
                await StopLab.UntilStoppedAsync(stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                // The stop was requested during startup.
            }

            await (publisher?.StopAsync() ?? Task.CompletedTask);
            await node.StopAsync();
        });

    /// <summary>Boots a client that writes until it is stopped.</summary>
    public static Machine BootWriter(StopLab lab, string name, int members, int bytes, TimeSpan think) =>
        BootClient(lab, name, members, think, (client, stop) => client.WriteAsync(Write(bytes), stop));

    /// <summary>Boots a client that repeats a call until it is stopped. Each must end with a response or an expected exception.</summary>
    public static Machine BootClient(
        StopLab lab, string name, int members, TimeSpan think, Func<GraphClient, CancellationToken, Task> call) =>
        lab.BootPeer(name, async (platform, stop) =>
        {
            var client = new GraphClient(platform, Client(members));
            await RepeatAsync(platform, () => call(client, stop), think, stop);
            await client.StopAsync();
        });

    /// <summary>Boots a client that forwards writes over message sockets until it is stopped.</summary>
    public static Machine BootForwarder(StopLab lab, string name, TimeSpan think) =>
        lab.BootPeer(name, async (platform, stop) =>
        {
            var client = new ForwardingClient(platform, Forwarding(name));
            await RepeatAsync(platform, () => client.WriteAsync(Write(100), stop), think, stop);
            await client.StopAsync();
        });

    public static Machine BootReplica(StopLab lab, string name) => lab.BootPeer(name, async (platform, stop) =>
    {
        var replica = new ReadReplica(platform, Following(name));
        try
        {
            await replica.StartAsync(stop);
            await StopLab.UntilStoppedAsync(stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The stop was requested during startup.
        }

        await replica.StopAsync();
    });

    /// <summary>True for the exceptions that may end an unanswered write or query.</summary>
    public static bool IsUnanswered(Exception exception) =>
        exception is OutcomeUnknownException or TimeoutException or RequestRefusedException or OperationCanceledException;

    private static async Task RepeatAsync(IPlatform platform, Func<Task> call, TimeSpan think, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await call();
                await platform.Clock.DelayAsync(think, stop);
            }
            catch (Exception exception) when (IsUnanswered(exception))
            {
                // An expected failure; the next call may succeed.
            }
        }
    }
}
