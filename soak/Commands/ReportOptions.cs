namespace SimGraph.Soak.Commands;

/// <summary>How a search reports its result.</summary>
/// <param name="ShrinkTime">The time limit for shrinking one failure; zero skips it.</param>
internal sealed record ReportOptions(TimeSpan ShrinkTime)
{
    /// <summary>
    /// A parent that reads only <c>--summary</c> sets this variable to 1. It is not an option, because the child may be the build of an
    /// older commit, which would refuse it.
    /// </summary>
    public const string VerdictOnlyName = "SIMGRAPH_VERDICT_ONLY";

    public bool IsVerbose { get; init; }

    /// <summary>Whether failures are neither shrunk nor run again for their story.</summary>
    public bool IsVerdictOnly { get; init; }
}
