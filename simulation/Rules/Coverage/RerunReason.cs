namespace SimGraph.Rules.Coverage;

/// <summary>Why a run was executed, instead of taking its result from an earlier command.</summary>
/// <param name="Text">A clause that follows "because". It names inputs, and never shows their values.</param>
internal sealed record RerunReason(string Text)
{
    public static RerunReason NeverTried => new("the cache has no earlier results");

    public static RerunReason OtherRuns => new("earlier commands had other requests or options, or could not keep their results");

    /// <summary>Returns the reason for a route. A changed input also leads to other runs, so it explains those too.</summary>
    public static RerunReason? Of(params IEnumerable<RerunReason?> runs) =>
        runs.OfType<RerunReason>().OrderBy(static reason => reason == OtherRuns).FirstOrDefault();
}
