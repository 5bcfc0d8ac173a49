namespace SimGraph.Runtime.Disk;

/// <summary>Why a disk call failed.</summary>
public enum DiskError
{
    /// <summary>No such file.</summary>
    NotFound,

    /// <summary>The file exists already.</summary>
    AlreadyExists,

    /// <summary>No space is left. The condition may be temporary.</summary>
    Full,

    /// <summary>The device failed to read, write or flush.</summary>
    InputOutput,

    /// <summary>The file is locked by another process, or by another lock in this process.</summary>
    InUse,
}
