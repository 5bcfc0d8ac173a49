using SimGraph.Replication;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class RecentDigestsTests
{
    private const ulong First = 7;
    private const ulong Last = First + RecentDigests.EntriesMax + 2;

    [Theory]
    [InlineData(First + 2, Last)]
    [InlineData(First + 3, First + 3)]
    [InlineData(Last - 1, Last - 1)]
    [InlineData(Last + 1, Last)]
    public void An_index_outside_the_last_entries_gives_the_newest_state(ulong asked, ulong expected)
    {
        var digests = new RecentDigests();
        for (ulong index = First; index <= Last; index++)
        {
            digests.Add(new LogPosition(index, 1), digest: index);
        }

        Assert.Equal(new HistoryPosition(Cluster: null, new LogPosition(expected, 1), expected), digests.Recall(asked));
    }

    [Fact]
    public void A_snapshot_makes_it_forget_the_earlier_states()
    {
        var digests = new RecentDigests();
        digests.Add(new LogPosition(1, 1), digest: 1);
        digests.Add(new LogPosition(3, 1), digest: 3);

        Assert.Equal(3UL, digests.Recall(2).Index);
    }
}
