namespace SimGraph.Simulation.Kernel;

/// <summary>What a <see cref="RaceWarning"/> has seen, the most serious first.</summary>
internal enum RaceKind
{
    Access,

    /// <summary>
    /// The only writes store a reference, which publishes its object safely in .NET. They fill a field that was null, or they store a new
    /// object under a lock.
    /// </summary>
    Publication,

    /// <summary>Two threads take two locks in opposite orders. It guides further runs, and is not reported itself.</summary>
    LockOrder,
}
