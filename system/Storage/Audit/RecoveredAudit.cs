using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>The recovered state from which the writer continues.</summary>
/// <param name="Folder">The files of the log.</param>
/// <param name="Next">Sequence number of the next line.</param>
/// <param name="Previous">Hash of the last recovered line.</param>
/// <param name="Active">The file to append to; null if the next line begins a new one.</param>
/// <param name="BytesCut">Length of the torn tail that was cut.</param>
internal sealed record RecoveredAudit(AuditFolder Folder, ulong Next, string Previous, ActiveAuditFile? Active, long BytesCut)
{
    public int Files { get; } = Folder.List().Length;
}
