namespace SimGraph.Simulation.Linearizability.Explanations.Picture;

/// <summary>How an operation is drawn.</summary>
internal enum BarKind
{
    Write,

    Read,

    /// <summary>The operation's outcome is unknown.</summary>
    Unknown,

    /// <summary>The operation whose response is impossible.</summary>
    Break,
}
