using Microsoft.Coyote.Runtime;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication;
using SimGraph.Replication.Backup.Serving;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Storage.Log;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>What the event loop shares with the state worker, the tick task and connections.</summary>
public sealed class NodeRaces
{
    [Fact]
    public void QuietTicks_counts_or_posts_a_tick() => Race.Explore([typeof(QuietTicks)], async () =>
    {
        var inbox = new ReplicaInbox(capacity: 8);
        var ticks = new QuietTicks(inbox);
        int counted = 0;
        await Race.RunAsync(ticks.Tick, () =>
        {
            ticks.Rest(ticksMax: 1);
            counted = ticks.Take();
        });
        Assert.Equal(inbox.TakeTick() ? 0 : 1, counted);
    });

    [Fact]
    public void PublishedStatus_is_read_whole() => Race.Explore([typeof(PublishedStatus)], async () =>
    {
        ConsensusCore core = new NodeFixture().CreateCore();
        var published = new PublishedStatus(Self, TimeSpan.MaxValue);
        await Race.RunAsync(() => published.Publish(core, appliedIndex: 1, new LogPosition(1, 1), 0, TimeSpan.Zero), () =>
        {
            ReplicaStatus status = published.Read(0, 0, refusal: null, existingMember: null, TimeSpan.Zero);
            Assert.Equal(status.AppliedIndex, status.Durable.Index);
        });
    });

    [Fact]
    public void PendingWrites_answers_each_write_once() => Race.Explore([typeof(PendingWrites)], async () =>
    {
        WaitingClient client = await WaitingClient.CreateAsync(requests: 2);
        var writes = new PendingWrites(new PendingAcknowledgements(new NodeFixture().CreateParts()));
        writes.Add(client.Write(1));
        await Race.RunAsync(() => writes.OnApplied(Entry(1), default), () =>
        {
            Assert.InRange(writes.Count, 0, 1);
            writes.Add(client.Write(2));
            writes.ReleaseLost(ledTerm: null);
        });
        await client.AssertAnsweredAsync(requests: 2);
    });

    [Fact]
    public void PendingAcknowledgements_answers_each_write_once() => Race.Explore([typeof(PendingAcknowledgements)], async () =>
    {
        WaitingClient client = await WaitingClient.CreateAsync(requests: 1);
        var pending = new PendingAcknowledgements(new NodeFixture().CreateParts());
        await Race.RepeatDuringAsync(Task.Run(() => pending.AwaitAll(client.Write(1), new byte[1])), () =>
        {
            Assert.False(pending.IsFull);
            Assert.InRange(pending.Waiting, 0, 1);
            pending.Release([]);
        });
        pending.Close([]);
        await client.AssertAnsweredAsync(requests: 1);
    });

    [Fact]
    public void FolderGuard_sees_a_membership_with_its_index() => Race.Explore([typeof(FolderGuard)], async () =>
    {
        var guard = new FolderGuard(Self, "test", incarnation: 1, default);
        var members = new Membership([new Member(Self, "", Incarnation: 1), new Member(Peer, "", Incarnation: 2)], []);
        Task loop = Task.Run(() =>
        {
            guard.Join(new ClusterUid(7, IsOriginal: false));
            guard.Follow(members, index: 5, commitIndex: 5);
        });
        await Race.RepeatDuringAsync(loop, () =>
        {
            FolderClaim claim = guard.Claim;
            Assert.Equal(claim.PredatesUid ? 5ul : 0, claim.RecordedAt);
            Assert.Null(guard.Refuse(Peer, new FolderClaim(default, Incarnation: 2, RecordedAt: 5, PredatesUid: true)));
        });
    });

    [Fact]
    public void BackupSlots_admits_one_backup_at_a_time() => Race.Explore([typeof(BackupSlots)], async () =>
    {
        var slots = new BackupSlots(max: 1);
        Assert.True(slots.TryTake());
        int taken = 0;
        void Take() => Interlocked.Add(ref taken, slots.TryTake() ? 1 : 0);
        await Race.RunAsync(slots.Release, Take, Take);
        Take();
        Assert.Equal(1, taken);
    });

    [Fact]
    public void SerialObserver_makes_one_call_at_a_time() => Race.Explore([typeof(SerialObserver)], async () =>
    {
        var observer = new SerialObserver(new ExclusiveObserver());
        Task loop = Task.Run(() =>
        {
            observer.Started(default, default, state: null!);
            observer.RoleChanged(ConsensusRole.Leader, 1, Self);
            observer.MembershipChanged(Membership.Empty, 1);
            observer.LogPersisted(null, []);
            observer.Acknowledged(default, WriteAcknowledgement.All);
            observer.Committed(Entry(1));
            observer.StateFlushed(default);
            observer.SnapshotInstalled(default, state: null!);
        });
        await Race.RepeatDuringAsync(loop, () => observer.Applied(Entry(1), state: null!));
    });

    private sealed class ExclusiveObserver : IReplicaObserver
    {
        private bool _isCalled;

        public void Started(HardState hard, LogPosition last, ReplicatedStateMachine state) => Call();

        public void RoleChanged(ConsensusRole role, ulong term, NodeId? leader) => Call();

        public void MembershipChanged(Membership membership, ulong index) => Call();

        public void LogPersisted(LogPosition? start, IReadOnlyList<LogEntry> entries) => Call();

        public void Acknowledged(LogPosition position, WriteAcknowledgement acknowledgement) => Call();

        public void Committed(LogEntry entry) => Call();

        public void Applied(LogEntry entry, ReplicatedStateMachine state) => Call();

        public void StateFlushed(LogPosition position) => Call();

        public void SnapshotInstalled(LogPosition position, ReplicatedStateMachine state) => Call();

        private void Call()
        {
            Assert.False(_isCalled, "two threads are in the observer");
            _isCalled = true;
            SchedulingPoint.Yield();
            _isCalled = false;
        }
    }
}
