using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Serving;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Replication;

/// <summary>
/// Checks the responses to backups and read replicas from a node that has applied entry 5 and whose log starts after that entry.
/// </summary>
public sealed class LogInspectionTests
{
    private static readonly LogPosition Last = new(5, 2);
    private static readonly AppliedState Applied = new(Last, Digest: 0, Bytes: 0);

    private readonly ConsensusCore _core = new(
        new ConsensusOptions { Self = new NodeId(1), Members = Membership.OfVoters([new NodeId(1), new NodeId(2)]) },
        new ConsensusState { Hard = new HardState(Last.Term, null), Start = Last, Applied = Last },
        new Random(1),
        new NoProbes());

    [Theory]
    [InlineData(4, 2, nameof(EntriesOutcome.Cut))]
    [InlineData(5, 1, nameof(EntriesOutcome.AnotherHistory))]
    [InlineData(5, 2, nameof(EntriesOutcome.NothingNewer))]
    [InlineData(6, 1, nameof(EntriesOutcome.NothingNewer))]
    public async Task The_end_of_a_backup_is_compared_up_to_the_last_applied_entry(ulong index, ulong term, string outcome)
    {
        var inspection = new EntriesInspection(new LogPosition(index, term), bytesMax: 1000, reader: 1);
        Assert.True(inspection.InspectLog(_core, Applied));
        Assert.Equal(outcome, (await inspection.WaitAsync(TestContext.Current.CancellationToken))!.Outcome.ToString());
    }

    [Theory]
    [InlineData(5, nameof(RefusalReason.Busy))]
    [InlineData(6, nameof(RefusalReason.NothingNewer))]
    public async Task A_replica_that_lacks_only_the_last_entry_does_not_get_NothingNewer(ulong from, string reason)
    {
        var inspection = new CatchUpInspection(from, bytesMax: 1000, mayFreeze: false);
        Assert.True(inspection.InspectLog(_core, Applied));
        Assert.Equal(reason, (await inspection.WaitAsync(TestContext.Current.CancellationToken)).Reason.ToString());
    }
}
