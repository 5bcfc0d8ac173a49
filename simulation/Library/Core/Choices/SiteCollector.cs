namespace SimGraph.Simulation.Choices;

/// <summary>Forwards every choice and collects the sites that had more than one possible answer.</summary>
internal sealed class SiteCollector(IChoiceSource inner) : IChoiceSource
{
    private readonly SortedSet<string> _sites = new(StringComparer.Ordinal);

    /// <summary>Sorted by name.</summary>
    public IReadOnlyCollection<string> Sites => _sites;

    public bool Picks => inner.Picks;

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        // Shrinking has other passes for preemptions.
        if (bound > 1 && site.Group is null && !site.Name.StartsWith(PreemptionSites.OfRun, StringComparison.Ordinal))
        {
            _sites.Add(site.Name);
        }

        return inner.Next(site, machine, ordinal, bound);
    }
}
