namespace SimGraph.Simulation.Disk;

/// <summary>The faults that a simulated disk can inject into one operation.</summary>
public enum DiskFaultKind
{
    /// <summary>A read fails.</summary>
    ReadError,

    /// <summary>A write fails after a prefix of its bytes was written.</summary>
    WriteError,

    /// <summary>A file flush fails. The data that it covered stays visible, but some or all of it is lost at the next power loss.</summary>
    FailedFlush,

    /// <summary>A folder flush fails. The names that it covered stay visible, but some or all are lost at the next power loss.</summary>
    FailedDirectoryFlush,

    /// <summary>Opening, renaming, deleting or listing fails.</summary>
    MetadataError,

    /// <summary>A write that needs space fails, and so do all such writes for some time.</summary>
    Full,

    /// <summary>A bit flips in durable bytes that are being read.</summary>
    BitRot,

    /// <summary>A write that reports success lands in another sector, of this file or of another.</summary>
    MisdirectedWrite,

    /// <summary>An operation hangs for some time.</summary>
    Stall,

    /// <summary>
    /// A file or folder flush reports success but does nothing. The data that it covered stays visible, but is lost at the next power loss.
    /// </summary>
    IgnoredFlush,
}
