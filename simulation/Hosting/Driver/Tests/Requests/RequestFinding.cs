namespace SimGraph.Hosting.Driver.Tests.Requests;

/// <summary>One cause, whichever requests have shown it.</summary>
/// <param name="Shown">The run that has confirmed it.</param>
/// <param name="Searches">The searches that have found it.</param>
/// <param name="Causes">The signatures of all runs that it explains.</param>
internal sealed record RequestFinding(TrialRun Shown, IReadOnlyList<TrialLog> Searches, IReadOnlyList<string> Causes)
{
    /// <summary>The doubts of all runs that it stands for; none for an error.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];
}
