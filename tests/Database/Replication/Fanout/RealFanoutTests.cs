// Runs the fan-out with real sockets and files: TCP between members, and NetMQ to the replica and the forwarder. All share one history, so
// the digests must be equal.

using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

public sealed class RealFanoutTests
{
    private const int Writes = 60;

    [Fact]
    public async Task A_replica_over_zeromq_reaches_the_same_digest_as_the_members_over_tcp()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        await using var cluster = new LoopbackCluster(3);
        await using var sockets = new NetMqSockets();
        string folder = Directory.CreateTempSubdirectory("simgraph-replica-").FullName;
        NetworkAddress[] addresses = [.. LoopbackCluster.FreePorts(9).Select(port => new NetworkAddress("127.0.0.1", port))];
        var members = new Digests();
        List<CommittedPublisher> publishers = [];
        for (int node = 1; node <= 3; node++)
        {
            IPlatform platform = new ProductionPlatform(
                $"node-{node}", new SocketNetwork(), cluster.Platform(node).Disk, NullLoggerFactory.Instance, sockets);
            var publisher = new CommittedPublisher(platform, new PublisherOptions
            {
                PublishAddress = addresses[(3 * node) - 3],
                ControlAddress = addresses[(3 * node) - 2],
                ForwardAddress = addresses[(3 * node) - 1],
                Cluster = new ClientOptions { Addresses = [.. cluster.Members.Values], OperationLimit = RealTime.NoTimeout },
                BeatInterval = TimeSpan.FromMilliseconds(100),
                ChunkBytes = 200,
            });
            ReplicaNode started = await cluster.StartAsync(node, publisher.Tap(members), platform);
            await publisher.StartAsync(started, cancellation);
            publishers.Add(publisher);
        }

        IPlatform outside = new ProductionPlatform(
            "outside", new SocketNetwork(), new FileSystemDisk(folder), NullLoggerFactory.Instance, sockets);
        var forwarder = new ForwardingClient(outside, new ForwardingOptions
        {
            Name = "test",
            Targets = [.. Enumerable.Range(0, 3).Select(i => new ForwardingTarget(addresses[(3 * i) + 2], addresses[(3 * i) + 1]))],
        });
        GraphClient direct = cluster.Client();
        for (int i = 0; i < Writes; i++)
        {
            var command = new GraphCommand(new CreateNode(LabelSet.Of("n"), PropertyMap.Empty));
            Assert.True(
                (await (i % 2 == 0 ? forwarder.WriteAsync(command, cancellation) : direct.WriteAsync(command, cancellation))).IsApplied);
        }

        // The replica joins after the log has been compacted, so it must receive the complete state.
        var followed = new Digests();
        var replica = new ReadReplica(
            outside,
            new ReadReplicaOptions
            {
                Name = "late",
                Sources = [.. Enumerable.Range(0, 3).Select(i => new FanoutSource(addresses[3 * i], addresses[(3 * i) + 1]))],
                ReportInterval = TimeSpan.FromMilliseconds(100),
            },
            followed);
        await replica.StartAsync(cancellation);
        await followed.ReachAsync(members.Highest, cancellation);
        await forwarder.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("n"), PropertyMap.Empty)), cancellation);
        await followed.ReachAsync(members.Highest, cancellation);

        followed.AssertPartOf(members);
        ReplicaAnswer counted = await replica.AskAsync(new CountNodes("n"), cancellation);
        Assert.Equal(new CountAnswer(Writes + 1), counted.Answer);

        await replica.StopAsync();
        await forwarder.StopAsync();
        foreach (CommittedPublisher publisher in publishers)
        {
            await publisher.StopAsync();
        }

        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_filler_follows_a_large_answer_so_that_the_connection_does_not_keep_it()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        await using var cluster = new LoopbackCluster(1);
        await using var sockets = new NetMqSockets();
        NetworkAddress[] addresses = [.. LoopbackCluster.FreePorts(3).Select(port => new NetworkAddress("127.0.0.1", port))];
        IPlatform platform = new ProductionPlatform(
            "node-1", new SocketNetwork(), cluster.Platform(1).Disk, NullLoggerFactory.Instance, sockets);
        var publisher = new CommittedPublisher(platform, new PublisherOptions
        {
            PublishAddress = addresses[0],
            ControlAddress = addresses[1],
            ForwardAddress = addresses[2],
            Cluster = new ClientOptions { Addresses = [.. cluster.Members.Values] },
        });
        await publisher.StartAsync(await cluster.StartAsync(1, publisher.Tap(), platform), cancellation);
        PropertyMap large = PropertyMap.Of(("text", PropertyValue.From(new string('x', 40_000))));
        await cluster.Client().WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of("n"), large)), cancellation);

        IMessageSocket dealer = sockets.Open(MessageSocketKind.Dealer, new MessageSocketOptions { Identity = "r/test"u8.ToArray() });
        await dealer.ConnectAsync(addresses[1], cancellation);
        await dealer.SendAsync(new Message(new CatchUpRequest(Request: 1, FromIndex: 1, BytesMax: 0).Encode()), cancellation);
        Assert.True((await dealer.ReceiveAsync(cancellation)).Length > 40_000);

        // Without a filler, the next message is the refusal of this request.
        await dealer.SendAsync(new Message(new NextChunkRequest(2, 1).Encode()), cancellation);
        Message next = await dealer.ReceiveAsync(cancellation);
        Assert.Equal(new RefusalMessage(0, RefusalReason.NoTransfer), RefusalMessage.Decode(next[0].Span));
        await publisher.StopAsync();
    }

    /// <summary>The digest at each index that was reached.</summary>
    private sealed class Digests : IReplicaObserver, IReadReplicaObserver
    {
        private readonly ConcurrentDictionary<ulong, UInt128> _digests = new();
        private readonly object _gate = new();
        private TaskCompletionSource? _reached;
        private ulong _wanted;

        public ulong Highest { get; private set; }

        public Task ReachAsync(ulong index, CancellationToken cancellationToken)
        {
            lock (_gate)
            {
                if (Highest >= index)
                {
                    return Task.CompletedTask;
                }

                _wanted = index;
                _reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                return _reached.Task.WaitAsync(cancellationToken);
            }
        }

        public void AssertPartOf(Digests other)
        {
            Assert.NotEmpty(_digests);
            foreach (KeyValuePair<ulong, UInt128> digest in _digests)
            {
                Assert.Equal(other._digests[digest.Key], digest.Value);
            }
        }

        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state) => Add(state);

        public void Started(ReplicatedStateMachine state) => Add(state);

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader)
        {
        }

        public void Committed(LogEntry entry)
        {
        }

        public void Applied(LogEntry entry, ReplicatedStateMachine state) => Add(state);

        public void StateFlushed(LogPosition position)
        {
        }

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state) => Add(state);

        public void StateInstalled(LogPosition position, ReplicatedStateMachine state) => Add(state);

        private void Add(ReplicatedStateMachine state)
        {
            lock (_gate)
            {
                UInt128 digest = state.Digest;
                Assert.Equal(digest, _digests.GetOrAdd(state.AppliedIndex, digest));
                Highest = Math.Max(Highest, state.AppliedIndex);
                if (Highest >= _wanted)
                {
                    _reached?.TrySetResult();
                }
            }
        }
    }
}
