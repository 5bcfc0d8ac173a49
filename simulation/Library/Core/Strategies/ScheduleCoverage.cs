using static System.FormattableString;

namespace SimGraph.Simulation.Strategies;

/// <summary>
/// The schedules of one seed that <c>dfs</c> has run completely. The turn belongs to the task that ran last, or else to the continuation
/// that has waited longest; a <i>preemption</i> is a step at which another one runs.
/// </summary>
public sealed record ScheduleCoverage
{
    private const int ChoicesShownMax = 6;

    internal ScheduleCoverage()
    {
    }

    /// <summary>The seed that has fixed everything except the order of ready tasks, such as latencies and faults.</summary>
    public ulong Seed { get; internal init; }

    /// <summary>Every schedule with at most this many preemptions has run. Null if no bound was finished.</summary>
    public int? Bound => SchedulesByPreemptions.Count == 0 ? null : SchedulesByPreemptions.Count - 1;

    /// <summary>The number of schedules within <see cref="Bound"/>.</summary>
    public long Schedules => SchedulesByPreemptions.Sum();

    /// <summary>The number of schedules with exactly 0, 1, 2, ... preemptions, up to <see cref="Bound"/>.</summary>
    public IReadOnlyList<long> SchedulesByPreemptions { get; internal init; } = [];

    /// <summary>True if the seed has no schedule beyond <see cref="Bound"/>.</summary>
    public bool IsComplete => SchedulesOfNextBound == 0;

    /// <summary>The names of the choices that the seed has made, such as <c>network.latency</c>, in alphabetical order.</summary>
    public IReadOnlyList<string> FixedChoices { get; internal init; } = [];

    /// <summary>All runs, also those beyond <see cref="Bound"/>.</summary>
    internal long Runs { get; init; }

    internal long FailedRuns { get; init; }

    /// <summary>The required probes of the scenario that no run has hit. One seed is not expected to hit them all.</summary>
    internal IReadOnlyList<string> ProbesMissed { get; init; } = [];

    /// <summary>The number of schedules with one more preemption than <see cref="Bound"/>; null if it is unknown.</summary>
    internal long? SchedulesOfNextBound { get; init; }

    /// <summary>Why more time would not finish the next bound; null if it would.</summary>
    internal string? Obstacle { get; init; }

    /// <summary>Describes the coverage in a few lines.</summary>
    public override string ToString() => string.Join('\n', Sentences());

    /// <summary>Whether every schedule with at most this many preemptions has run.</summary>
    internal bool Covers(int preemptions) => IsComplete || Bound >= preemptions;

    /// <summary>Withdraws every bound, after a run that casts doubt on the others.</summary>
    internal ScheduleCoverage Retracted(string reason) =>
        this with { SchedulesByPreemptions = [], SchedulesOfNextBound = null, Obstacle = reason };

    internal IEnumerable<string> Sentences()
    {
        if (Bound is not { } bound)
        {
            yield return $"dfs finished no bound: {Obstacle ?? "no run was completed"}.";
            yield break;
        }

        yield return Finished(bound);
        if (Unfinished(bound + 1) is { } unfinished)
        {
            yield return unfinished;
        }

        if (FailedRuns > 0)
        {
            yield return $"{Count(FailedRuns, "run")} failed. A schedule ends at its failure.";
        }

        yield return "A preemption is a step out of turn. It is the turn of the running task, or else of the one that waits longest.";
        yield return Invariant($"Not varied: latencies, faults, random numbers and the order of timers. Seed {Seed} fixes them{Drawn()}.");
        if (ProbesMissed.Count > 0)
        {
            yield return $"Not tested, because no schedule reached these required probes: {string.Join(", ", ProbesMissed)}.";
        }
    }

    private static string Count(long number, string noun) => Invariant($"{number:N0} {noun}{(number == 1 ? string.Empty : "s")}");

    private string Finished(int bound)
    {
        if (bound == 0)
        {
            return IsComplete ? Invariant($"dfs had nothing to choose: with seed {Seed}, two tasks are never ready at once.")
                : Invariant($"dfs finished the bound 0: it ran the one schedule of seed {Seed} without a preemption.");
        }

        string schedules = Invariant($"dfs finished the bound {bound}: it ran all {Count(Schedules, "schedule")} of seed {Seed}");
        return $"{schedules} with at most {Count(bound, "preemption")}.{(IsComplete ? " No schedule has more." : string.Empty)}";
    }

    private string? Unfinished(int bound)
    {
        string start = Invariant($"The bound {bound} is not finished");
        if (Obstacle is not null)
        {
            return $"{start}: {Obstacle}.";
        }

        if (SchedulesOfNextBound is not { } size || IsComplete)
        {
            return null;
        }

        return Runs == Schedules ? Invariant($"The bound {bound} would add {Count(size, "schedule")}.")
            : Invariant($"{start}: it adds {Count(size, "schedule")}, of which {Runs - Schedules:N0} ran.");
    }

    private string Drawn()
    {
        if (FixedChoices.Count == 0)
        {
            return string.Empty;
        }

        int hidden = FixedChoices.Count - ChoicesShownMax;
        string more = hidden > 0 ? Invariant($" and {hidden} more") : string.Empty;
        return $" ({string.Join(", ", FixedChoices.Take(ChoicesShownMax))}{more})";
    }
}
