// A member does not store how far its log is committed. After a restart without a majority, its state stays at the last flush, and nothing
// tells the acknowledged writes in the rest of its log from those whose clients got no answer. A backup that saves such a member takes them
// all, as the member would commit them all if it were elected.

using Microsoft.Extensions.Logging;
using SimGraph.Replication.Backup.Wire;

namespace SimGraph.Replication.Backup.Taking;

/// <summary>Implements <see cref="BackupOptions.SavesWholeLog"/>.</summary>
internal sealed class UncommittedEntries(BackupOptions options, ILogger logger)
{
    /// <summary>Appends the rest of a member's log to an archive that ends in the member's history.</summary>
    /// <exception cref="SourceFailedException">The member refused or did not respond.</exception>
    public async Task AppendAsync(BackupSource source, EntryArchive archive, CancellationToken cancellationToken)
    {
        ulong committed = archive.End.Index;
        while (options.SavesWholeLog && await source.ReadWholeLogAsync(archive.End, cancellationToken) is
            { Outcome: EntriesOutcome.Found } answer)
        {
            // No member has applied these entries, so there is no digest at their end.
            await archive.AddAsync(answer with { Applied = default }, cancellationToken);
        }

        if (archive.End.Index > committed)
        {
            BackupLog.WholeLogSaved(logger, source.Address, committed, archive.End.Index);
        }
    }
}
