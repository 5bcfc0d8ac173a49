namespace SimGraph.Storage.Lsm.Tree;

internal sealed partial class TreeCore
{
    /// <summary>Poisons the tree: the disk's content is unknown, so no more writes are accepted.</summary>
    public LsmFailedException Fail(Exception cause)
    {
        var failure = new LsmFailedException(
            $"the tree in '{Options.Folder}' failed ({cause.Message}); what is durable is unknown: stop the process and start it again",
            cause);
        Interlocked.CompareExchange(ref _failure, failure, null);
        Platform.Probes.Reachable("lsm.poisoned");
        LsmEvents.LogPoisoned(Logger, cause, Options.Folder);
        Changes.Raise();
        return failure;
    }

    /// <summary>
    /// Poisons the tree because a reader has found damage. Every read of a table reports here, so the owner learns of the damage whatever
    /// that reader does with its exception.
    /// </summary>
    public void ReportDamage(LsmCorruptException damage)
    {
        if (Interlocked.CompareExchange(ref _failure, new LsmFailedException(damage.Message, damage), null) is null)
        {
            LsmEvents.LogDamaged(Logger, damage, damage.File);
            Changes.Raise();
        }
    }

    /// <summary>True if the last attempt of a flush or a compaction has failed.</summary>
    public bool HasTrouble => FlushTrouble is not null || Volatile.Read(ref _compactionTrouble) is not null;

    /// <summary>Why flushes are failing; null while they succeed.</summary>
    public string? FlushTrouble => Volatile.Read(ref _flushTrouble);

    /// <summary>Records why flushes are failing; pass null once they succeed again.</summary>
    public void NoteFlushTrouble(string? reason) => Volatile.Write(ref _flushTrouble, reason);

    /// <summary>Records why compactions are failing; pass null once they succeed again.</summary>
    public void NoteCompactionTrouble(string? reason) => Volatile.Write(ref _compactionTrouble, reason);
}
