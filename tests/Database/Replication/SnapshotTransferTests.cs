using System.Buffers;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage;
using SimGraph.Tests.Storage.Audit;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>An interrupted snapshot transfer resumes where it stopped, and two states are never mixed.</summary>
public sealed class SnapshotTransferTests : IDisposable
{
    private const ulong Transfer = 7;
    private static readonly NodeId Peer = new(2);
    private readonly StateMachineUnderTest _sender = new(sessionsMax: 3);
    private readonly StateMachineUnderTest _receiver = new(sessionsMax: 3);
    private readonly ManualClock _clock = new();

    public SnapshotTransferTests()
    {
        ulong session = ClientResult.Decode(Apply(GraphScript.Bytes(ClientCommand.OpenSession.Encode)).Span).Session;
        for (ulong request = 1; request <= 20; request++)
        {
            GraphCommand command = new(new CreateNode(LabelSet.Of("L"), PropertyMap.Empty));
            Apply(GraphScript.Bytes(ClientCommand.Write(session, request, GraphScript.Bytes(command.Encode)).Encode));
        }
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Chunks_that_arrived_before_the_connection_broke_are_not_sent_again()
    {
        using FrozenState state = _sender.Machine.Freeze();
        var transfer = new SnapshotTransfer(About(state), state, Transfer, SnapshotTransfer.MarksMax);
        var partial = new PartialSnapshot(_clock, TimeSpan.FromSeconds(30));
        StagedState staged = _receiver.Machine.BeginReceive(state.Position, long.MaxValue);
        int firstPart = await StreamAsync(transfer, SnapshotMark.Beginning, staged, chunksMax: 3);
        Assert.Equal(3, firstPart);
        await partial.PutAsync(Peer, Transfer, staged);

        StagedState? resumed = partial.TryTake(Peer, new SnapshotHeader(state.Position, Transfer));
        Assert.Same(staged, resumed);
        SnapshotMark from = Assert.IsType<SnapshotMark>(transfer.Find((ulong)staged.Length, staged.Hash));
        Assert.True(from.Length > 0);
        int secondPart = await StreamAsync(transfer, from, staged, int.MaxValue);
        await _receiver.Machine.InstallAsync(staged, Cancellation);
        Assert.Equal(_sender.Machine.Digest, _receiver.Machine.Digest);

        StagedState uninterrupted = _receiver.Machine.BeginReceive(state.Position, long.MaxValue);
        int total = await StreamAsync(
            new SnapshotTransfer(About(state), state, Transfer + 1, SnapshotTransfer.MarksMax),
            SnapshotMark.Beginning,
            uninterrupted,
            int.MaxValue);
        await uninterrupted.AbandonAsync();
        Assert.Equal(total, firstPart + secondPart);
    }

    [Fact]
    public async Task Only_the_same_transfer_from_the_same_peer_is_resumed()
    {
        var partial = new PartialSnapshot(_clock, TimeSpan.FromSeconds(30));
        LogPosition position = _sender.Machine.Applied;
        StagedState staged = _receiver.Machine.BeginReceive(position, long.MaxValue);
        await partial.PutAsync(Peer, Transfer, staged);
        Assert.Null(partial.TryTake(new NodeId(3), new SnapshotHeader(position, Transfer)));
        Assert.Null(partial.TryTake(Peer, new SnapshotHeader(position, Transfer + 1)));
        Assert.Null(partial.TryTake(Peer, new SnapshotHeader(new LogPosition(position.Index + 1, position.Term), Transfer)));
        Assert.Same(staged, partial.TryTake(Peer, new SnapshotHeader(position, Transfer)));
        Assert.Null(partial.TryTake(Peer, new SnapshotHeader(position, Transfer)));
        await staged.AbandonAsync();
    }

    [Fact]
    public async Task Only_one_partial_state_is_kept_and_it_expires()
    {
        var partial = new PartialSnapshot(_clock, TimeSpan.FromSeconds(30));
        LogPosition position = _sender.Machine.Applied;
        await partial.PutAsync(Peer, 1, _receiver.Machine.BeginReceive(position, long.MaxValue));
        StagedState second = _receiver.Machine.BeginReceive(position, long.MaxValue);
        await partial.PutAsync(Peer, 2, second);
        Assert.Null(partial.TryTake(Peer, new SnapshotHeader(position, 1)));
        Assert.Null(partial.TakeExpired());
        _clock.Pass(TimeSpan.FromSeconds(30));
        Assert.Same(second, partial.TakeExpired());
        await second.AbandonAsync();
        await partial.CloseAsync();
        await partial.PutAsync(Peer, 3, _receiver.Machine.BeginReceive(position, long.MaxValue));
        Assert.Null(partial.TryTake(Peer, new SnapshotHeader(position, 3)));
    }

    [Fact]
    public void A_receiver_with_different_data_gets_the_complete_state()
    {
        using FrozenState state = _sender.Machine.Freeze();
        var transfer = new SnapshotTransfer(About(state), state, Transfer, SnapshotTransfer.MarksMax);
        transfer.Note(new SnapshotMark(100, 5, [1]));
        Assert.Equal(100, transfer.Find(100, 5)?.Length);
        Assert.Null(transfer.Find(100, 6));
        Assert.Null(transfer.Find(99, 5));
        Assert.Equal(SnapshotMark.Beginning, transfer.Find(0, 0));
        for (int i = 0; i < 1000; i++)
        {
            transfer.Note(new SnapshotMark(200 + i, (ulong)i, null));
        }

        Assert.Null(transfer.Find(100, 5));
        Assert.NotNull(transfer.Find(1199, 999));
        transfer.Restart(8);
        Assert.Null(transfer.Find(1199, 999));
        Assert.Equal(8UL, transfer.Id);
    }

    [Fact]
    public void A_follower_stays_in_contact_with_its_leader_during_a_snapshot_that_takes_many_election_timeouts()
    {
        var command = new GraphCommand(
            new CreateNode(LabelSet.Of("L"), PropertyMap.Of(("bytes", PropertyValue.FromBytes(new byte[50_000])))));
        SimulatedCluster.Run(
            3,
            async cluster =>
            {
                int leader = await cluster.LeaderAsync();
                int late = (leader % 3) + 1;
                ReplicaNode former = cluster.Nodes[late];
                cluster.Machines[late].Crash();
                await cluster.UseAsync(async (client, _) =>
                {
                    for (int i = 0; i < 80; i++)
                    {
                        Assert.True((await client.WriteAsync(command, CancellationToken.None)).IsApplied);
                    }
                });
                await cluster.UntilAsync(() => cluster.Nodes[leader].Status.LogStart.Index > 0);

                // At this rate the state takes four seconds to send, and the data queued in the connection's window takes 1/15 second.
                cluster.World.Network.Slow(cluster.Machines[leader], cluster.Machines[late], 1_000_000, TimeSpan.FromMinutes(1));
                cluster.Boot(late);
                await cluster.UntilAsync(() => cluster.Nodes[late] != former && cluster.Nodes[late].Status.Leader is not null);
                int polls = 0;
                for (; cluster.Nodes[late].Status.AppliedIndex < cluster.Nodes[leader].Status.AppliedIndex; polls++)
                {
                    Assert.Equal(new NodeId(leader), cluster.Nodes[late].Status.Leader);
                    await cluster.DelayAsync(SimulatedCluster.ElectionTimeout / 10);
                }

                Assert.InRange(polls, 50, 200);
            },
            options => options with { FlushEntries = 5, SnapshotChunkBytes = 10_000 });
    }

    [Fact]
    public void An_unwanted_state_is_deleted_before_the_node_continues()
    {
        byte[] pair = [1, 0, 0, 0, 1, 0, 0, 0, (byte)'k', (byte)'v'];
        var position = new LogPosition(100, 1);
        var message = new ConsensusMessage
        {
            Kind = MessageKind.InstallSnapshot,
            From = new NodeId(9),
            To = new NodeId(1),
            Term = 0,
            Snapshot = position,
        };
        SimulatedCluster.Run(1, async cluster =>
        {
            await cluster.LeaderAsync();
            Machine node = cluster.Machines[1];
            await cluster.UseAsync(async (_, platform) =>
            {
                var hello = new HandshakeRequest(HandshakeRequest.CurrentVersion, HandshakeRole.Peer, 9, 1, "simgraph", "n9:7000");
                var limits = new DialLimits(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1), FrameFormat.DefaultPayloadMax);
                DialledConnection dialled = await DialledConnection.DialAsync(
                    platform, SimulatedCluster.AddressOf(1), hello, limits, CancellationToken.None);
                int before = node.Disk.Files().Count;
                var frames = new FrameWriter();
                frames.Write(new SnapshotHeader(position, Transfer));
                frames.Write(new SnapshotChunk(pair));
                frames.Write(new SnapshotEnd((ulong)pair.Length, StagedState.NextHash(0, pair)));
                await dialled.Connection.WriteAsync(frames.Written, CancellationToken.None);
                await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(100), CancellationToken.None);
                Assert.Equal(before + 1, node.Disk.Files().Count);

                // The message is from an old term, so the state is discarded. The deletion lasts many ticks, which would wake an event loop
                // that does not wait for it.
                node.Disk.StallFor(TimeSpan.FromSeconds(1));
                frames.Clear();
                frames.Write(new ConsensusPayload(message));
                await dialled.Connection.WriteAsync(frames.Written, CancellationToken.None);
                await platform.Clock.DelayAsync(TimeSpan.FromSeconds(2), CancellationToken.None);
                Assert.Equal(before, node.Disk.Files().Count);
                await dialled.Connection.DisposeAsync();
            });
        });
    }

    public void Dispose()
    {
        _sender.Dispose();
        _receiver.Dispose();
    }

    private static ConsensusMessage About(FrozenState state) => new()
    {
        Kind = MessageKind.InstallSnapshot, From = new NodeId(1), To = Peer, Term = 1, Snapshot = state.Position,
    };

    private ReadOnlyMemory<byte> Apply(ReadOnlyMemory<byte> payload) =>
        _sender.Apply(new LogEntry(_sender.Machine.AppliedIndex + 1, 1, LogEntryKind.Command, payload));

    /// <summary>Streams chunks as the real sender does, and returns their number.</summary>
    private async Task<int> StreamAsync(SnapshotTransfer transfer, SnapshotMark from, StagedState to, int chunksMax)
    {
        var pairs = new ArrayBufferWriter<byte>();
        long length = from.Length;
        ulong hash = from.Hash;
        int chunks = 0;
        await using LsmCursor cursor = transfer.State.OpenCursor();
        await cursor.SeekAsync(from.Next, Cancellation);
        while (cursor.IsValid && chunks < chunksMax)
        {
            pairs.ResetWrittenCount();
            await FrozenState.ReadChunkAsync(cursor, pairs, 100, Cancellation);
            hash = StagedState.NextHash(hash, pairs.WrittenSpan);
            length += pairs.WrittenCount;
            transfer.Note(new SnapshotMark(length, hash, cursor.IsValid ? cursor.Key.ToArray() : null));
            await to.AddAsync(pairs.WrittenMemory, Cancellation);
            chunks++;
        }

        if (!cursor.IsValid)
        {
            await to.CompleteAsync((ulong)length, hash, Cancellation);
        }

        return chunks;
    }
}
