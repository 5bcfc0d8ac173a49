namespace SimGraph.Simulation.Choices;

/// <summary>
/// Draws a plan from a choice source before the world exists, so a run's options are recorded and replayed like any other choice. Ordinals
/// are counted per name, so adding an option does not shift the others.
/// </summary>
public sealed class PlanChoices(IChoiceSource choices)
{
    private readonly Dictionary<string, (ChoiceSite Site, ulong Count)> _drawn = new(StringComparer.Ordinal);

    /// <summary>The seed of the run. With it, consecutive seeds can take cases in turn, where draws might miss one.</summary>
    internal ulong Seed { get; init; }

    /// <summary>Draws a number in [0, <paramref name="bound"/>).</summary>
    public int Draw(string option, int bound) => Draw(option, bound, isOptional: false);

    /// <summary>Draws an option that the recordings of earlier releases lack. In their replays it is 0.</summary>
    internal int DrawOptional(string option, int bound) => Draw(option, bound, isOptional: true);

    private int Draw(string option, int bound, bool isOptional)
    {
        ArgumentException.ThrowIfNullOrEmpty(option);
        ArgumentOutOfRangeException.ThrowIfLessThan(bound, 1);
        (ChoiceSite site, ulong count) = _drawn.TryGetValue(option, out (ChoiceSite Site, ulong Count) known)
            ? known
            : (new ChoiceSite($"plan.{option}", index: 0) { IsOptional = isOptional }, 0);
        _drawn[option] = (site, count + 1);
        return (int)choices.Next(site, machine: 0, count, (uint)bound);
    }
}
