namespace SimGraph.Simulation.Linearizability;

/// <summary>The result of a linearizability check.</summary>
internal enum Verdict
{
    /// <summary>Some order of the operations respects real time and explains every response.</summary>
    Linearizable,

    /// <summary>No such order exists.</summary>
    NotLinearizable,

    /// <summary>A limit was reached before either was known.</summary>
    Unknown,
}
