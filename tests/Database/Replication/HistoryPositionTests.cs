using SimGraph.Cluster.Consensus;
using SimGraph.Replication;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class HistoryPositionTests
{
    private static readonly HistoryPosition Own = new(new ClusterUid(7, IsOriginal: true), new LogPosition(10, 3), Digest: 1);

    [Theory]
    [InlineData(7, 10, 3, 1, false)]
    [InlineData(7, 10, 3, 2, true)]
    [InlineData(8, 10, 3, 1, true)]
    [InlineData(0, 10, 3, 1, true)]
    [InlineData(7, 10, 2, 1, true)]
    [InlineData(7, 10, 4, 1, true)]
    [InlineData(7, 9, 2, 2, false)]
    [InlineData(7, 9, 3, 2, false)]
    [InlineData(7, 9, 4, 2, true)]
    [InlineData(7, 11, 2, 2, true)]
    [InlineData(7, 11, 4, 2, false)]
    public void Positions_conflict_by_UID_terms_or_digests(ulong uid, ulong index, ulong term, uint digest, bool conflicts)
    {
        var member = new HistoryPosition(new ClusterUid(uid, IsOriginal: uid != 0), new LogPosition(index, term), digest);
        Assert.Equal(conflicts, Own.ConflictWith(member) is not null);
    }
}
