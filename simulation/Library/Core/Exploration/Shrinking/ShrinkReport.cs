
namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>The result of shrinking a failure.</summary>
/// <param name="Smallest">The smallest case that still fails in the same way.</param>
/// <param name="First">The outcome of the original case.</param>
/// <param name="Last">The outcome of the smallest case.</param>
/// <param name="Candidates">The number of candidates tried.</param>
/// <param name="Accepted">The number of candidates that replaced the current case.</param>
/// <param name="Elapsed">Real time that the search took.</param>
/// <param name="IsFinished">Whether the search ran out of smaller candidates; false if it timed out or was cancelled.</param>
public sealed record ShrinkReport(
    FailingCase Smallest, ScenarioOutcome First, ScenarioOutcome Last, long Candidates, long Accepted, TimeSpan Elapsed, bool IsFinished)
{
    internal const string OtherScheduleWarning =
        "This script comes from another schedule, so it may show another defect. After a repair, run the original seed too.";

    /// <summary>Whether the smallest case is no part of the original run, but of an unrelated one with the same violation.</summary>
    internal bool IsOfOtherSchedule { get; init; }
}
