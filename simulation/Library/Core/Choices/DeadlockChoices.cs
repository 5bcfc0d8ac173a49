namespace SimGraph.Simulation.Choices;

/// <summary>Repeats the run of a seed up to a request for a lock, where the thread then waits for one with the opposite order.</summary>
internal sealed class DeadlockChoices(ulong seed, int request) : IChoiceSource
{
    private readonly SeededChoices _seeded = new(seed);

    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) => site.Name switch
    {
        PreemptionSites.Deadlock => bound - 1,
        PreemptionSites.Request => (uint)request,
        _ => _seeded.Next(site, machine, ordinal, bound),
    };
}
