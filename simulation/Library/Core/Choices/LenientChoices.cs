using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Choices;

/// <summary>Answers from a recording until the run leaves it, and from another source afterwards.</summary>
/// <param name="recorded">The recorded choices.</param>
/// <param name="afterwards">It must be keyed, like <see cref="SeededChoices"/>, because it does not see the earlier ordinals.</param>
internal sealed class LenientChoices(ReplayChoices recorded, IChoiceSource afterwards) : IChoiceSource
{
    private IChoiceSource _current = recorded;

    public bool Picks { get; } = recorded.Picks;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        try
        {
            return _current.Next(site, machine, ordinal, bound);
        }
        catch (ReplayDivergedException)
        {
            _current = afterwards;
            return _current.Next(site, machine, ordinal, bound);
        }
    }

    // A recording has no entry for a pick without an alternative.
    public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready) =>
        ready.Count == 1 ? 0 : Next(site, machine: 0, ordinal, (uint)ready.Count);
}
