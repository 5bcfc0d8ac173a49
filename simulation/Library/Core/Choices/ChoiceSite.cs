namespace SimGraph.Simulation.Choices;

/// <summary>
/// A named place where a run makes choices, such as <c>network.latency</c>. Created by the world, which gives it its index.
/// </summary>
public sealed class ChoiceSite
{
    internal ChoiceSite(string name, int index)
    {
        Name = name;
        Index = index;
        Key = StableHash.Of(name);
    }

    /// <summary>The name, in dotted lower case.</summary>
    public string Name { get; }

    /// <summary>Hash of the name; equal in every process.</summary>
    public ulong Key { get; }

    /// <summary>The name under which <see cref="FixedSites"/> fixes many similar sites at once; null for none.</summary>
    internal string? Group { get; init; }

    /// <summary>Whether a recording may lack this choice, which turns a feature on. A replay then answers 0 for "off".</summary>
    internal bool IsOptional { get; set; }

    /// <summary>Position in the world's site table. It differs between worlds and never affects a choice.</summary>
    internal int Index { get; }
}
