namespace SimGraph.Rules.Coverage;

/// <summary>Collects the gaps of one request during a run.</summary>
/// <param name="ofObservers">Returns what could not be observed so far, such as a table that is too large.</param>
internal sealed class GapLog(Func<IEnumerable<CoverageGap>> ofObservers)
{
    private readonly List<CoverageGap> _added = [];
    private CoverageGap[]? _frozen;

    /// <summary>Why trials with a new host or of a cache are missing.</summary>
    public CoverageGap? OfHosts { get; set; }

    public IReadOnlyList<CoverageGap> All => [.. _added.Prepend(OfHosts).OfType<CoverageGap>().Distinct(), .. _frozen ?? ofObservers()];

    public void Add(CoverageGap gap) => _added.Add(gap);

    /// <summary>Ignores the observers from now on. A new host may replace the database, which says nothing about the request.</summary>
    public void Freeze() => _frozen ??= [.. ofObservers()];

    /// <summary>Like <see cref="Freeze"/>, but also drops what the observers have reported so far.</summary>
    public void DiscardObserved() => _frozen = [];

    public void Unfreeze() => _frozen = null;
}
