using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Kernel;

/// <summary>Makes a run differ from the run of the same request, from one step on. All earlier steps are the same.</summary>
/// <param name="Step">The scheduler's step at which the runs part.</param>
/// <param name="Seed">
/// The seed of all choices from that step on. Null keeps the choices, and omits the faults that would begin in that step.
/// </param>
internal sealed record RunVariation(long Step, ulong? Seed = null)
{
    /// <summary>Whether the faults of all later steps are omitted too.</summary>
    public bool OmitsLaterFaults { get; init; }

    public bool OmitsFaultsIn(long step) => Seed is null && (OmitsLaterFaults ? step >= Step : step == Step);

    /// <summary>Returns the source of all choices of a world.</summary>
    public static IChoiceSource ChoicesOf(World world)
    {
        IChoiceSource usual = world.Options.Choices ?? new SeededChoices(world.Options.Seed);
        return world.Options.Variation is { Seed: { } seed } variation ? new Reseeded(world, variation.Step, usual, new(seed)) : usual;
    }

    private sealed class Reseeded(World world, long step, IChoiceSource before, SeededChoices after) : IChoiceSource
    {
        public bool Picks => before.Picks;

        private IChoiceSource Current => world.Scheduler.Steps < step ? before : after;

        public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound) => Current.Next(site, machine, ordinal, bound);

        public uint Pick(ChoiceSite site, ulong ordinal, ReadyList ready) => Current.Pick(site, ordinal, ready);
    }
}
