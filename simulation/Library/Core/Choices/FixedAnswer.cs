namespace SimGraph.Simulation.Choices;

/// <summary>The constant answer of a fixed choice site.</summary>
public enum FixedAnswer
{
    /// <summary>Zero: the first alternative, the shortest delay, and a random event that always occurs.</summary>
    Least,

    /// <summary>The bound minus one: the last alternative, the longest delay, and a random event that never occurs.</summary>
    Largest,
}
