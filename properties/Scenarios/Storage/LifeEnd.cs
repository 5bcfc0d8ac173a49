namespace SimGraph.Properties.Storage;

/// <summary>How one boot on a disk ends.</summary>
internal enum LifeEnd
{
    /// <summary>The program finishes, or is stopped gracefully.</summary>
    Stop,

    /// <summary>The process is killed: the page cache survives.</summary>
    Crash,

    /// <summary>The power fails.</summary>
    PowerLoss,
}
