namespace SimGraph.Coyote.Engine;

/// <summary>The result of a search or a replay.</summary>
internal sealed record CoyoteOutcome
{
    /// <summary>The seed of the first schedule; each later schedule increments it.</summary>
    internal required uint Seed { get; init; }

    internal required int Schedules { get; init; }

    /// <summary>The number of distinct schedules; schedules of different engines always count as distinct.</summary>
    internal required int Paths { get; init; }

    internal required int LongestSteps { get; init; }

    /// <summary>Schedules that were cut off at the step limit.</summary>
    internal required int Unfinished { get; init; }

    /// <summary>Coyote's report of the failure, or null.</summary>
    internal string? Bug { get; init; }

    /// <summary>The failing schedule, for a replay.</summary>
    internal string? Trace { get; init; }

    /// <summary>False after a hang, which takes real time, and after a failure in a static constructor, which runs only once.</summary>
    internal bool IsRepeatable { get; init; }

    /// <summary>Where the failing schedule was written.</summary>
    internal string? TraceFile { get; init; }

    /// <summary>The outcome before any schedule has run.</summary>
    internal static CoyoteOutcome Nothing(uint seed) => new()
    {
        Seed = seed,
        Schedules = 0,
        Paths = 0,
        LongestSteps = 0,
        Unfinished = 0,
    };

    /// <summary>The message of a failed test, or null. A schedule that is cut off has checked only its beginning.</summary>
    /// <param name="name">The name of the scenario.</param>
    /// <param name="replay">The command that replays the trace.</param>
    internal string? Failure(string name, string replay) => this switch
    {
        { Bug: not null } => string.Join(
            Environment.NewLine, $"'{name}' fails on schedule {Schedules} (first seed {Seed}).", Bug,
            $"To run this schedule again: {replay}"),
        { Unfinished: > 0 } => $"'{name}': {Unfinished} of {Schedules} schedules did not end within the step limit",
        _ => null,
    };

    /// <summary>Combines this outcome with that of the next engine.</summary>
    internal CoyoteOutcome Then(CoyoteOutcome next) => next with
    {
        Seed = Seed,
        Schedules = Schedules + next.Schedules,
        Paths = Paths + next.Paths,
        LongestSteps = Math.Max(LongestSteps, next.LongestSteps),
        Unfinished = Unfinished + next.Unfinished,
    };
}
