// Runs a read replica in simulation against a publisher that the test scripts, to check which entries the replica applies and skips.

using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

public sealed class ReadReplicaTests
{
    private const int FlushEntries = 20;
    private static readonly byte[] Topic = "simgraph/"u8.ToArray();

    [Fact]
    public void Entries_are_applied_in_order_and_repeated_ones_are_skipped() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1), Entry(1), Entry(2), Entry(2), Entry(3));
        await scene.SettleAsync();

        Assert.Equal(new LogPosition(3, 1), scene.Replica.Status.Applied);
        Assert.Equal(2, scene.Replica.Status.Repeated);
        Assert.Equal(0, scene.Replica.Status.Gaps);
    });

    [Fact]
    public void A_gap_is_requested_and_the_entries_after_it_are_kept() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1), Entry(3), Entry(4));
        await scene.SettleAsync();
        Assert.Equal(1ul, scene.Replica.Status.Applied.Index);

        CatchUpRequest request = await scene.ReceiveCatchUpAsync();
        Assert.Equal(2ul, request.FromIndex);
        await scene.AnswerAsync(new EntriesMessage(request.Request, [new LogEntry(2, 1, LogEntryKind.NoOperation, default)]).Encode());
        await scene.SettleAsync();

        Assert.Equal(4ul, scene.Replica.Status.Applied.Index);
    });

    [Fact]
    public void A_late_answer_is_applied_and_retries_request_fewer_bytes() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(9));
        CatchUpRequest first = await scene.ReceiveCatchUpAsync();
        CatchUpRequest second = await scene.ReceiveCatchUpAsync();
        CatchUpRequest third = await scene.ReceiveCatchUpAsync();
        Assert.Equal((first.BytesMax / 2, first.BytesMax / 4), (second.BytesMax, third.BytesMax));
        await scene.AnswerAsync(new EntriesMessage(first.Request, [new LogEntry(1, 1, LogEntryKind.NoOperation, default)]).Encode());
        await scene.SettleAsync();
        Assert.Equal(1ul, scene.Replica.Status.Applied.Index);

        // This answer arrives promptly, so the replica raises its request size again.
        await scene.AnswerAsync(new EntriesMessage(third.Request, [new LogEntry(2, 1, LogEntryKind.NoOperation, default)]).Encode());
        CatchUpRequest next = await scene.ReceiveCatchUpAsync();
        Assert.Equal((3ul, second.BytesMax), (next.FromIndex, next.BytesMax));
    });

    [Fact]
    public void An_entry_of_an_unknown_kind_never_counts_as_applied() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1), new EntryMessage(1, new LogEntry(2, 1, (LogEntryKind)200, default)).Encode(), Entry(3));
        await scene.SettleAsync();

        Assert.Equal(1ul, scene.Replica.Status.Applied.Index);
        Assert.Equal(1, scene.Replica.Status.Malformed);
        CatchUpRequest request = await scene.ReceiveCatchUpAsync();
        Assert.Equal(2ul, request.FromIndex);
        await scene.AnswerAsync(new EntriesMessage(request.Request, [new LogEntry(2, 1, (LogEntryKind)200, default)]).Encode());
        await scene.SettleAsync();

        Assert.Equal(1ul, scene.Replica.Status.Applied.Index);
        Assert.Equal(1ul, (await scene.ReceiveReportAsync()).Applied.Index);
    });

    [Fact]
    public void Malformed_messages_are_counted_and_change_nothing() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1), [], [1], [9, 1, 2], [1, 250], new byte[5000], new CatchUpRequest(1, 1, 0).Encode());
        await scene.Publisher.SendAsync(new Message("simgraph/other"u8.ToArray(), Entry(2)), CancellationToken.None);
        await scene.PublishAsync(Entry(2));
        await scene.SettleAsync();

        Assert.Equal(2ul, scene.Replica.Status.Applied.Index);
        Assert.InRange(scene.Replica.Status.Malformed, 5, 7);
        Assert.False(scene.Replica.Completion.IsCompleted);
    });

    [Fact]
    public void An_entry_of_an_older_term_after_a_newer_one_is_refused() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1, term: 5), Entry(2, term: 4));
        await scene.SettleAsync();

        Assert.Equal(new LogPosition(1, 5), scene.Replica.Status.Applied);
        Assert.Contains("cannot be in one log", scene.Replica.Status.Conflict, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(7, 5)]
    [InlineData(8, 3)]
    public void An_older_member_that_has_restarted_is_followed_only_if_its_first_entry_has_the_same_UID(ulong uid, ulong applied) =>
        Run(async scene =>
        {
            await scene.PublishAsync(new EntryMessage(1, FirstEntry(uid: 7)).Encode(), Entry(2), Entry(3));
            await scene.PublishAsync(new BeatMessage(1, default).Encode(), Entry(4));
            await scene.AnswerEntriesAsync(from: 4, new LogEntry(4, 1, LogEntryKind.NoOperation, default));
            await scene.AnswerEntriesAsync(from: 1, FirstEntry(uid));
            await scene.SettleAsync();
            await scene.PublishAsync(Entry(4), Entry(5));
            await scene.SettleAsync();

            Assert.Equal(applied, scene.Replica.Status.Applied.Index);
            Assert.Equal(uid != 7, scene.Replica.Status.Conflict is not null);
        });

    [Fact]
    public void The_state_of_an_older_member_of_another_cluster_is_not_installed() => Run(async scene =>
    {
        await scene.PublishAsync(new EntryMessage(1, FirstEntry(uid: 7)).Encode(), Entry(9));
        ReadOnlyMemory<byte> membership = FirstEntry(uid: 8).Payload;
        byte[] pair = [.. BitConverter.GetBytes(1), .. BitConverter.GetBytes(membership.Length), (byte)'V', .. membership.Span];
        ulong request = (await scene.ReceiveCatchUpAsync()).Request;
        await scene.AnswerAsync(new StateChunkMessage(request, new LogPosition(9, 1), 0, IsLast: false, 0, 0, pair).Encode());
        await scene.SettleAsync();

        Assert.Contains("0000000000000008", scene.Replica.Status.Conflict, StringComparison.Ordinal);
    });

    [Fact]
    public void A_replica_switches_from_a_silent_publisher_only_once_per_timeout() => Run(async scene =>
    {
        Assert.Equal(0, scene.Replica.Status.SourceChanges);
        await scene.Publisher.DisposeAsync();
        await scene.Router.DisposeAsync();
        await scene.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(26), CancellationToken.None);

        Assert.InRange(scene.Replica.Status.SourceChanges, 4, 5);
    });

    [Fact]
    public void The_state_is_flushed_after_the_configured_number_of_entries() => Run(async scene =>
    {
        // The first entry shows which cluster the replica follows, so it is flushed at once.
        await scene.PublishAsync(Entry(1));
        await scene.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        await scene.PublishAsync([.. Enumerable.Range(2, FlushEntries - 1).Select(static index => Entry((ulong)index))]);
        await scene.SettleAsync();
        Assert.Single(await scene.ListTablesAsync());
        await scene.PublishAsync(Entry(FlushEntries + 1));
        await scene.SettleAsync();
        Assert.Equal(2, (await scene.ListTablesAsync()).Count());
    });

    [Fact]
    public void A_few_entries_become_durable_after_a_while() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1));
        await scene.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        await scene.PublishAsync(Entry(2));
        await scene.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(11), CancellationToken.None);
        Assert.Equal(2, (await scene.ListTablesAsync()).Count());
    });

    [Fact]
    public void A_restart_keeps_the_whole_copy() => Run(async scene =>
    {
        await scene.PublishAsync(Entry(1));
        await scene.Platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
        await scene.PublishAsync(Entry(2), Entry(3));
        await scene.SettleAsync();
        await scene.Replica.StopAsync();

        var restarted = new ReadReplica(scene.Platform, new ReadReplicaOptions { Name = "r1", Sources = [FixedCluster.Source("n1")] });
        await restarted.StartAsync(CancellationToken.None);
        Assert.Equal(3ul, restarted.Status.Applied.Index);
        await restarted.StopAsync();
    });

    private static LogEntry FirstEntry(ulong uid) => new(
        1, 1, LogEntryKind.Membership,
        new Membership([new Member(new NodeId(1), "n1:7000")], [], new ClusterUid(uid, IsOriginal: true)).Encode());

    private static byte[] Entry(ulong index, ulong term = 1) =>
        new EntryMessage(1, new LogEntry(index, term, LogEntryKind.NoOperation, default)).Encode();

    private static void Run(Func<Scene, Task> body)
    {
        for (ulong seed = 1; seed <= 5; seed++)
        {
            RunResult result = Worlds.Run(seed, async (world, _) =>
            {
                (Machine server, IPlatform serverPlatform) = await Worlds.BootIdleAsync(world, "n1");
                (Machine client, IPlatform clientPlatform) = await Worlds.BootIdleAsync(world, "r1");
                IMessageSocket publisher = serverPlatform.Messaging.Open(MessageSocketKind.Publisher, new MessageSocketOptions());
                IMessageSocket router = serverPlatform.Messaging.Open(MessageSocketKind.Router, new MessageSocketOptions());
                NetworkAddress publish = await publisher.BindAsync(new NetworkAddress("n1", 9090), CancellationToken.None);
                NetworkAddress control = await router.BindAsync(new NetworkAddress("n1", 9091), CancellationToken.None);
                var replica = new ReadReplica(
                    clientPlatform,
                    new ReadReplicaOptions { Name = "r1", Sources = [new FanoutSource(publish, control)], FlushEntries = FlushEntries });
                await replica.StartAsync(CancellationToken.None);
                var scene = new Scene(clientPlatform, publisher, router, replica);
                await scene.SettleAsync();
                await body(scene);
                await replica.StopAsync();
                await publisher.DisposeAsync();
                await router.DisposeAsync();
                await client.StopAsync(Worlds.StopTimeout);
                await server.StopAsync(Worlds.StopTimeout);
            });
            Assert.Null(result.Violation);
        }
    }

    private sealed record Scene(IPlatform Platform, IMessageSocket Publisher, IMessageSocket Router, ReadReplica Replica)
    {
        private static readonly byte[] Identity = Encoding.UTF8.GetBytes("r/r1");

        public async Task SettleAsync() => await Platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(200), CancellationToken.None);

        public async Task PublishAsync(params byte[][] payloads)
        {
            foreach (byte[] payload in payloads)
            {
                await Publisher.SendAsync(new Message(Topic, payload), CancellationToken.None);
            }
        }

        public async Task<IEnumerable<string>> ListTablesAsync() =>
            (await Platform.Disk.ListAsync(new StateMachineOptions().Tree.Folder, CancellationToken.None))
                .Where(static name => name.EndsWith(".sst", StringComparison.Ordinal));

        public async Task AnswerAsync(byte[] payload) => await Router.SendAsync(new Message(Identity, payload), CancellationToken.None);

        public async Task<CatchUpRequest> ReceiveCatchUpAsync() => CatchUpRequest.Decode((await ReceiveAsync(FanoutKind.CatchUp)).Span);

        public async Task AnswerEntriesAsync(ulong from, LogEntry entry)
        {
            CatchUpRequest request = await ReceiveCatchUpAsync();
            Assert.Equal(from, request.FromIndex);
            await AnswerAsync(new EntriesMessage(request.Request, [entry]).Encode());
        }

        public async Task<ReportMessage> ReceiveReportAsync()
        {
            // Drains the queued reports and returns the last one.
            using var deadline = Deadline.After(Platform.Clock, TimeSpan.FromSeconds(3), CancellationToken.None);
            ReportMessage last = default;
            try
            {
                while (true)
                {
                    last = ReportMessage.Decode((await ReceiveAsync(FanoutKind.Report, deadline.Token)).Span);
                }
            }
            catch (OperationCanceledException)
            {
                return last;
            }
        }

        private async Task<ReadOnlyMemory<byte>> ReceiveAsync(FanoutKind kind, CancellationToken cancellationToken = default)
        {
            while (true)
            {
                Message message = await Router.ReceiveAsync(cancellationToken);
                if (FanoutReader.KindOf(message[1].Span) == kind)
                {
                    return message[1];
                }
            }
        }
    }
}
