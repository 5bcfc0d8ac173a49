using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Wire;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class FolderGuardTests
{
    [Theory]
    [InlineData(0, true)]
    [InlineData(5, true)]
    [InlineData(6, false)]
    public void An_unrecorded_folder_is_accepted_only_if_a_newer_membership_records_it(ulong recordedAt, bool isRefused)
    {
        var peer = new NodeId(2);
        var guard = new FolderGuard(new NodeId(1), "c", incarnation: 10, cluster: default);
        guard.Follow(new Membership([new Member(peer, "n2:1", 0) { Incarnation = 20 }], []), index: 5, commitIndex: 5);
        Assert.Equal(isRefused, guard.Refuse(peer, new FolderClaim(default, Incarnation: 21, recordedAt, PredatesUid: false)) is not null);
        Assert.Null(guard.Refuse(peer, new FolderClaim(default, Incarnation: 20, recordedAt, PredatesUid: false)));
    }

    [Theory]
    [InlineData(7, false)]
    [InlineData(8, true)]
    [InlineData(0, true)]
    public void A_restored_folder_accepts_only_its_own_origin(ulong origin, bool isRefused)
    {
        var peer = new NodeId(2);
        var guard = new FolderGuard(new NodeId(1), "c", incarnation: 10, cluster: default);
        guard.Follow(new Membership([new Member(peer, "n2:1", 0)], [], new ClusterUid(7UL << 32, false)), index: 5, commitIndex: 4);
        var claim = new FolderClaim(new ClusterUid(origin << 32, false), Incarnation: 20, RecordedAt: 0, PredatesUid: true);
        Assert.Equal(isRefused, guard.Refuse(peer, claim) is not null);
    }

    [Fact]
    public void An_uncommitted_membership_does_not_refuse_a_folder_that_another_log_records()
    {
        var peer = new NodeId(2);
        var guard = new FolderGuard(new NodeId(1), "c", incarnation: 10, cluster: default);
        guard.Follow(new Membership([new Member(peer, "n2:1", 0) { Incarnation = 20 }], []), index: 100, commitIndex: 50);
        Assert.Null(guard.Refuse(peer, new FolderClaim(default, Incarnation: 21, RecordedAt: 60, PredatesUid: false)));
    }
}
