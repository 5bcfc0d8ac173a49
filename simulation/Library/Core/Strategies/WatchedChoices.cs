using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Strategies;

/// <summary>Answers from a seed, and collects the names of the sites at which the seed has decided something.</summary>
internal sealed class WatchedChoices(ulong seed, ISet<string> sites) : IChoiceSource
{
    private readonly SeededChoices _seeded = new(seed);

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        if (bound > 1)
        {
            sites.Add(site.Name);
        }

        return _seeded.Next(site, machine, ordinal, bound);
    }
}
