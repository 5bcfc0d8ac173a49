using SimGraph.Storage.Log;

namespace SimGraph.Storage.Lsm;

/// <summary>Location and limits of a key-value store.</summary>
public sealed record KeyValueOptions
{
    public LsmOptions Tree { get; init; } = new();

    /// <summary>Options of the log. Its folder must differ from the tree's.</summary>
    public WriteAheadLogOptions Log { get; init; } = new();

    /// <summary>Writes that may wait for the disk before others wait for room, at least 1. Default 4096.</summary>
    public int QueueLengthMax { get; init; } = 4096;

    /// <summary>
    /// Writes are grouped into one log entry of at most this many bytes, at least 1 KiB; a larger write gets its own entry. Default 4 MiB.
    /// </summary>
    public int GroupBytesMax { get; init; } = 4 << 20;

    public void Validate()
    {
        ArgumentNullException.ThrowIfNull(Tree);
        ArgumentNullException.ThrowIfNull(Log);
        Tree.Validate();
        Log.Validate();
        ArgumentOutOfRangeException.ThrowIfLessThan(QueueLengthMax, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(GroupBytesMax, 1 << 10);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(GroupBytesMax, Log.RecordBytesMax);
        ArgumentOutOfRangeException.ThrowIfEqual(Log.Directory, Tree.Folder);
    }
}
