using System.Collections.Immutable;
using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>A run defined by a plan, a seed and some fixed choice sites.</summary>
/// <param name="Seed">The seed for the choices that are not fixed.</param>
/// <param name="Plan">A plan of the scenario.</param>
/// <param name="Fixed">The choice sites that have a constant answer.</param>
public sealed record FailingCase(ulong Seed, object Plan, ImmutableSortedDictionary<string, FixedAnswer> Fixed)
{
    /// <summary>Creates a case without fixed choice sites.</summary>
    public static FailingCase Of(ulong seed, object plan) =>
        new(seed, plan, ImmutableSortedDictionary.Create<string, FixedAnswer>(StringComparer.Ordinal));

    /// <summary>Creates the source of the run's choices.</summary>
    public IChoiceSource CreateChoices() => new FixedSites(new SeededChoices(Seed), Fixed);
}
