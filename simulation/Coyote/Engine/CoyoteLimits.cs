namespace SimGraph.Coyote.Engine;

/// <summary>Limits on the schedules of a search.</summary>
internal sealed record CoyoteLimits
{
    /// <summary>
    /// The engine is replaced after this many schedules, because it keeps the text of every trace until it is disposed. A multiple of four
    /// preserves the rotation of its strategies.
    /// </summary>
    internal int SchedulesPerEngine { get; init; } = 2000;

    /// <summary>Whether every access to a field is a step, in an assembly that is rewritten for that.</summary>
    internal bool SwitchesAtFields { get; init; } = true;

    /// <summary>Steps after which every strategy schedules tasks fairly.</summary>
    internal uint UnfairSteps { get; init; } = 4000;

    /// <summary>Steps after which a schedule is cut off.</summary>
    internal uint Steps { get; init; } = 40_000;

    /// <summary>
    /// Steps in the fair part of a schedule for which a promise may stay open. Must be high enough for a promise that is merely kept late.
    /// </summary>
    internal uint PromiseSteps { get; init; } = 20_000;
}
