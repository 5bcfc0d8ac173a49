using SimGraph.Runtime.Disk;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication;

/// <summary>Distinguishes device failures, which are expected in operation, from bugs.</summary>
internal static class DeviceFailure
{
    /// <summary>True if the disk, the write-ahead log or the LSM tree reported a failure.</summary>
    public static bool Is(Exception exception) => exception is DiskException or WriteAheadLogException or LsmException;
}
