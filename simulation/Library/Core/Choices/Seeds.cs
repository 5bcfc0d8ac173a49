namespace SimGraph.Simulation.Choices;

/// <summary>
/// Derives seeds for a scenario that consists of many worlds. The results are the same in every process, and uncorrelated for adjacent
/// numbers.
/// </summary>
public static class Seeds
{
    /// <summary>Derives a seed from a name.</summary>
    public static ulong OfText(string name)
    {
        ArgumentNullException.ThrowIfNull(name);
        return StableHash.Of(name);
    }

    /// <summary>Derives the seed of a numbered part from a parent seed.</summary>
    public static ulong Derive(ulong seed, ulong number) => StableHash.Combine(seed, number);
}
