namespace SimGraph.Simulation.Choices;

/// <summary>Switches from one source to another during a run, to explore a different execution from the same state.</summary>
/// <param name="before">Answers the first choices.</param>
/// <param name="after">
/// Answers the remaining choices. It must be keyed, like <see cref="SeededChoices"/>, because it does not see the earlier ordinals.
/// </param>
/// <param name="count">The number of choices that the first source answers.</param>
internal sealed class SwitchedChoices(IChoiceSource before, IChoiceSource after, long count) : IChoiceSource
{
    private long _answered;

    public bool Picks => before.Picks;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) =>
        (_answered++ < count ? before : after).Next(site, machine, ordinal, bound);
}
