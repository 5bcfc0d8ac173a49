namespace SimGraph.Soak.Nightly.Commits;

/// <summary>
/// Chooses the commits to test, by their distance from the newest one. No good commit is known at first, so the distance doubles until
/// there is one; a binary search follows.
/// </summary>
internal sealed class CommitSearch(int commits)
{
    private readonly HashSet<int> _skipped = [];

    /// <summary>The oldest commit that is known to be bad; -1 if there is none.</summary>
    public int Bad { get; private set; } = -1;

    /// <summary>The newest commit that is known to be good.</summary>
    public int? Good { get; private set; }

    /// <summary>The commit to test next; null when none can narrow the range.</summary>
    public int? Next()
    {
        int best = Good is { } good ? (Bad + good) / 2 : (2 * Bad) + 1;
        return Enumerable.Range(Bad + 1, (Good ?? commits) - Bad - 1).Except(_skipped)
            .Cast<int?>().MinBy(one => Math.Abs(one!.Value - best));
    }

    /// <param name="commit">The one that <see cref="Next"/> gave.</param>
    /// <param name="isBad">Null if it cannot be tested.</param>
    public void Add(int commit, bool? isBad)
    {
        switch (isBad)
        {
            case true:
                Bad = commit;
                break;
            case false:
                Good = commit;
                break;
            default:
                _skipped.Add(commit);
                break;
        }
    }
}
