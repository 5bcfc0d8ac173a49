namespace SimGraph.Soak.Commands.Arguments;

/// <summary>How a search reports its result.</summary>
/// <param name="ShrinkTime">The time limit for shrinking one failure; zero skips it.</param>
internal sealed record ReportOptions(TimeSpan ShrinkTime)
{
    public bool IsVerbose { get; init; }

    /// <summary>Whether failures are neither shrunk nor run again for their story.</summary>
    public bool IsVerdictOnly { get; init; }
}
