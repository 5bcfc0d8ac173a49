namespace SimGraph.Simulation.Faults;

/// <summary>The times of a drawn script, in milliseconds. Each range excludes its end.</summary>
/// <param name="First">The time of the first fault.</param>
/// <param name="PauseMax">The longest pause between two faults of a run in the profile <c>swarm</c>.</param>
/// <param name="DurationMax">The longest duration of a run's faults.</param>
internal sealed record ScriptPace(Range First, Range PauseMax, Range DurationMax)
{
    public int PauseMin { get; init; }

    public int LitePauseMax { get; init; } = 8_000;

    public int BrutalPauseMax { get; init; } = 1_500;
}
