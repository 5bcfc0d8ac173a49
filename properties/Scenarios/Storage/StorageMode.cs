namespace SimGraph.Properties.Storage;

/// <summary>How a run explores a component.</summary>
internal enum StorageMode
{
    /// <summary>A crash at every disk operation: <see cref="CrashExplorer"/>.</summary>
    CrashPoints,

    /// <summary>The first, second, third ... operation fails: <see cref="FailureExplorer"/>.</summary>
    Failures,

    /// <summary>Many boots on one disk: <see cref="LivesExplorer"/>.</summary>
    Lives,

    /// <summary>A stop while the disk hangs, is full or fails: <see cref="StopExplorer"/>.</summary>
    Stops,

    /// <summary>Flipped bits: <see cref="RotExplorer"/>.</summary>
    Rot,
}
