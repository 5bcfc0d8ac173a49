namespace SimGraph.Rules.Coverage;

/// <summary>Something that a pass does not cover. It names no route, so that a summary can list all routes with the same gap.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Reason">A sentence that says what is missing, and why.</param>
/// <param name="Remedy">A sentence that says what the user can do.</param>
internal sealed record CoverageGap(GapKind Kind, string Reason, string Remedy)
{
    /// <summary>Whether it leaves out only the trials with a new host.</summary>
    internal bool ConcernsHosts { get; init; }
}
