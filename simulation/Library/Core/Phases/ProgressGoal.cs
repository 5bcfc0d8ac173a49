namespace SimGraph.Simulation.Phases;

/// <summary>Progress that the system must make during faults, whenever it is healthy enough.</summary>
/// <param name="Check">Name of the violation.</param>
/// <param name="Problem">Describes the lack of progress, such as <c>c1 receives no answers</c>.</param>
/// <param name="Progress">Returns any number that changes with progress.</param>
/// <param name="IsPossible">Returns whether the current faults allow progress, for instance with <see cref="Health.HasMajority"/>.</param>
public sealed record ProgressGoal(string Check, string Problem, Func<long> Progress, Func<bool> IsPossible)
{
    /// <summary>
    /// The time without progress after which the faults are held. The default is 5 s. It does not affect the verdict: a shorter time checks
    /// more combinations of faults, and leaves less of the run for new faults.
    /// </summary>
    public TimeSpan HoldAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long it may stall while the faults are held; null for the recovery time of the run.</summary>
    internal TimeSpan? Timeout { get; init; }
}
