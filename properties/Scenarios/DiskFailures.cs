using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties;

/// <summary>Disk errors of servers, and the exceptions that they explain.</summary>
internal static class DiskFailures
{
    /// <summary>
    /// Draws disk errors without stalls. They are more frequent than in the cluster scenario, because read replicas, audit logs and uploads
    /// make few disk calls.
    /// </summary>
    public static DiskFaultOptions Draw(FaultDraws faults) => DiskFaultOptions.None with
    {
        WriteErrorPartsPerMillion = faults.Rate("disk.write-error", 20_000),
        ReadErrorPartsPerMillion = faults.Rate("disk.read-error", 20_000),
        FailedFlushPartsPerMillion = faults.Rate("disk.failed-flush", 20_000),
        FailedDirectoryFlushPartsPerMillion = faults.Rate("disk.failed-directory-flush", 50_000),
        MetadataErrorPartsPerMillion = faults.Rate("disk.metadata-error", 20_000),
    };

    /// <summary>Whether a disk with these options returns errors at random.</summary>
    public static bool CanOccur(DiskFaultOptions disk) => disk.ReadErrorPartsPerMillion + disk.WriteErrorPartsPerMillion
        + disk.FailedFlushPartsPerMillion + disk.FailedDirectoryFlushPartsPerMillion + disk.MetadataErrorPartsPerMillion
        + disk.FullPartsPerMillion > 0;

    public static bool AreCausedBy(MachineFaultKind kind) => kind is MachineFaultKind.DiskFull or MachineFaultKind.FailedFlush
        or MachineFaultKind.FailedDiskCall or MachineFaultKind.FailingDevice or MachineFaultKind.ReadError or MachineFaultKind.WriteError;

    /// <summary>
    /// True if the exception, or one of its causes, indicates a disk failure. A failed call never damages durable data. For the
    /// <see cref="DiskRules"/> of the running process, the failure then counts as reported.
    /// </summary>
    public static bool Explain(Exception exception)
    {
        if (exception.GetBaseException() is LsmCorruptException or LogCorruptException or AuditCorruptException)
        {
            return false;
        }

        for (Exception? cause = exception; cause is not null; cause = cause.InnerException)
        {
            if (cause is DiskException or WriteAheadLogException or LsmException or AuditException)
            {
                (SynchronizationContext.Current as SimulatedTask)?.Incarnation.DiskRules?.ErrorReachesCaller();
                return true;
            }
        }

        return false;
    }
}
