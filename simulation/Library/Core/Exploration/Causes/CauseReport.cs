namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>The plan elements that a failure depends on, and the point at which it became inevitable.</summary>
/// <param name="Outcome">How the run fails.</param>
/// <param name="Choices">The number of choices that the run made.</param>
/// <param name="Needs">The faults that have occurred, and then the other removable elements of the plan, in plan order.</param>
/// <param name="Trials">The branch points from which variants were tried, earliest first.</param>
/// <param name="Sealed">
/// The choice that made the failure inevitable; null if the plan fails regardless of the choices, or the search ended early.
/// </param>
/// <param name="Runs">The number of runs in the search.</param>
/// <param name="Elapsed">Real time that the search took.</param>
/// <param name="IsFinished">Whether the search completed; false if it timed out or was cancelled.</param>
internal sealed record CauseReport(
    ScenarioOutcome Outcome,
    long Choices,
    IReadOnlyList<CauseNeed> Needs,
    IReadOnlyList<CauseTrial> Trials,
    SealingChoice? Sealed,
    long Runs,
    TimeSpan Elapsed,
    bool IsFinished)
{
    /// <summary>True if every tried variant fails, so the plan alone causes the failure.</summary>
    public bool IsOfThePlan => Trials.Count > 0 && Trials[0] is { Choices: 0, Escaped: 0 };

    /// <summary>The events of the failing run.</summary>
    internal Reports.RecordedRun? Run { get; init; }

    /// <summary>Whether a run without any fault has failed in the same way.</summary>
    internal bool FailsWithoutFaults { get; init; }

    /// <summary>The kinds of faults that no variant could remove, so that nothing is known about their role.</summary>
    internal IReadOnlyList<string> Unvaried { get; init; } = [];

    /// <summary>Whether the plan lists every step of the run.</summary>
    internal bool IsOfScript { get; init; }

    /// <summary>Whether the report is about a shrunk run instead of the given one.</summary>
    internal bool WasShrunk { get; init; }

    /// <summary>See <see cref="Shrinking.ShrinkReport.IsOfOtherSchedule"/>.</summary>
    internal bool IsOfOtherSchedule { get; init; }
}
