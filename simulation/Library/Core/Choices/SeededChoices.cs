// Values are keyed by (seed, site, machine, ordinal) instead of being drawn from one stream. Adding or removing a choice in one place does
// not shift the others, so a seed that found a bug still finds it after unrelated code changes.

namespace SimGraph.Simulation.Choices;

/// <summary>Reproducible random choices: the default.</summary>
internal sealed class SeededChoices(ulong seed) : IChoiceSource
{
    private readonly ulong _seed = StableHash.Mix(seed);

    /// <inheritdoc/>
    public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
    {
        ulong key = StableHash.Combine(_seed ^ site.Key, ((ulong)(uint)machine << 56) ^ ordinal);
        return (uint)(((key >> 32) * bound) >> 32);
    }
}
