using FsCheck.Xunit;
using SimGraph.Soak.Nightly.Commits;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class CommitSearchTests
{
    [Property]
    public void The_search_ends_at_the_testable_commits_around_the_first_bad_one(byte firstBad, byte[] untestable)
    {
        var search = new CommitSearch(500);
        int tested = 0;
        while (search.Next() is { } commit)
        {
            bool isSkipped = untestable.Any(one => one == commit);
            tested += isSkipped ? 0 : 1;
            search.Add(commit, isSkipped ? null : commit <= firstBad);
        }

        int[] testable = [.. Enumerable.Range(0, 500).Except(untestable.Select(static one => (int)one))];
        Assert.Equal(testable.LastOrDefault(one => one <= firstBad, -1), search.Bad);
        Assert.Equal(testable.First(one => one > firstBad), search.Good);
        Assert.InRange(tested, 1, 24);
    }
}
