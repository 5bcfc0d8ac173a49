namespace SimGraph.Simulation.Reports;

/// <summary>A run that passes, and that equals a failing run for as long as possible.</summary>
/// <param name="Passing">The passing run. It has no <see cref="RecordedRun.Similar"/> of its own.</param>
/// <param name="Difference">
/// How it differs from the failing run, as a phrase that follows "passes", such as <c>without the connection reset at 1.204 s</c>.
/// </param>
/// <param name="FailingEvent">The number of the first event of the failing run that the passing run does not have.</param>
/// <param name="PassingEvent">
/// The number of the event that the passing run has instead. Both are numbers of existing events. They can differ, because events that
/// are not part of the hash, such as log lines, are not compared.
/// </param>
internal sealed record SimilarRun(RecordedRun Passing, string Difference, long FailingEvent, long PassingEvent)
{
    /// <summary>The number of the event of the fault that <see cref="Difference"/> names; 0 for none.</summary>
    public long OmittedFault { get; init; }

    /// <summary>Whether that fault is the only one that the passing run omits.</summary>
    public bool IsDeciding { get; init; }
}
