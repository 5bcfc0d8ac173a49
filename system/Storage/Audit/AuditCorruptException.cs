namespace SimGraph.Storage.Audit;

/// <summary>
/// Lines that were once durable are damaged or missing. Nothing was changed on disk. Restore the folder from a backup, or set it aside as
/// evidence and start a new chain in an empty folder.
/// </summary>
public sealed class AuditCorruptException(AuditDefect defect)
    : Exception($"the audit log is damaged: {defect}. Nothing was changed; restore the folder, or set it aside and begin a new one")
{
    /// <summary>The location and nature of the damage.</summary>
    public AuditDefect Defect { get; } = defect;
}
