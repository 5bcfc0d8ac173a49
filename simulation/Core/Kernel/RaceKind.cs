namespace SimGraph.Simulation.Kernel;

/// <summary>What a <see cref="RaceWarning"/> has seen, the most serious first.</summary>
internal enum RaceKind
{
    Access,

    /// <summary>The only writes store a reference into a field that was null, which publishes the object safely in .NET.</summary>
    LazyInitialization,

    /// <summary>Two threads take two locks in opposite orders. It guides further runs, and is not reported itself.</summary>
    LockOrder,
}
