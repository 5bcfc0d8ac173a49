namespace SimGraph.Rules.Coverage;

/// <summary>A fixed size beyond which a check skips work, together with the gap that says so. See <see cref="CheckLimits"/>.</summary>
/// <param name="Max">The largest count that is still checked.</param>
/// <param name="Reason">See <see cref="CoverageGap.Reason"/>.</param>
/// <param name="Remedy">See <see cref="CoverageGap.Remedy"/>.</param>
internal readonly record struct CheckLimit(int Max, string Reason, string Remedy)
{
    public CoverageGap Gap => new(GapKind.Limited, Reason, Remedy);

    /// <summary>Returns whether a count is within the limit. If it is not, the gap is reported, and the caller skips the work.</summary>
    /// <param name="count">The count with the new item, such as <c>list.Count + 1</c>.</param>
    /// <param name="report">Receives the gap.</param>
    public bool Allows(long count, Action<CoverageGap> report)
    {
        if (count <= Max)
        {
            return true;
        }

        report(Gap);
        return false;
    }
}
