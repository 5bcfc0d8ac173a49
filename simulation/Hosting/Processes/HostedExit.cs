namespace SimGraph.Hosting.Processes;

/// <summary>How a hosted program ended.</summary>
/// <param name="Code">The value returned by <c>Main</c> or passed to <c>Environment.Exit</c>; 134 after an unhandled exception.</param>
/// <param name="Failure">The unhandled exception, or null.</param>
internal sealed record HostedExit(int Code, Exception? Failure)
{
    /// <summary>The resources that the program leaked. Empty unless leak checks are enabled.</summary>
    public IReadOnlyList<Leftover> Leftovers { get; init; } = [];
}
