using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Repeats the draws of some random faults, prevents all others, and forwards the remaining choices.</summary>
internal sealed class PinnedFaults(IChoiceSource inner, IReadOnlyList<RandomFault> faults) : IChoiceSource
{
    private readonly Dictionary<(string Site, int Machine, ulong Ordinal), uint> _draws =
        faults.ToDictionary(static fault => (fault.Draw.Site, fault.Draw.Machine, fault.Draw.Ordinal), static fault => fault.Draw.Value);

    public bool Picks => inner.Picks;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) => RandomFault.IsDrawnAt(site.Name, bound)
        ? _draws.GetValueOrDefault((site.Name, machine, ordinal)) : inner.Next(site, machine, ordinal, bound);
}
