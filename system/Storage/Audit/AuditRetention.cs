// Removes the oldest files and keeps the rest of the chain verifiable. The anchor, which is durable before the first file is deleted,
// records where the chain begins and which previous hash its first line must carry. Files are verified before removal; a damaged file is
// never removed, because it is evidence.
//
// A file's age is the age of its last line, measured from the wall clock or from the newest line's time, whichever is earlier.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Storage.Audit;

/// <summary>Applies <see cref="AuditOptions.RetentionAge"/> and <see cref="AuditOptions.RetentionBytesMax"/>. Not thread-safe.</summary>
internal sealed class AuditRetention(IPlatform platform, AuditOptions options, AuditFolder folder, ILogger logger)
{
    private readonly ClockWatch _clock = new(platform.Clock, options.ClockSettleTime, logger);

    /// <summary>Removes the files that are due for removal.</summary>
    /// <exception cref="DiskException">The disk failed; the call can be retried.</exception>
    public async Task ApplyAsync(CancellationToken cancellationToken)
    {
        DateTimeOffset? now = _clock.GetTrustedTime() is { } wall && folder.LastTime is { } last ? (wall < last ? wall : last) : null;
        AuditFile[] files = folder.List();
        long bytes = files.Sum(file => file.Bytes);
        var anchor = folder.Anchor;
        AuditAnchor kept = anchor;
        for (int i = 0; i < files.Length - 1; i++)
        {
            bool tooMuch = bytes > options.RetentionBytesMax;
            if (!tooMuch && !await IsTooOldAsync(files[i], kept, now, cancellationToken))
            {
                break;
            }

            (AuditChain chain, _, AuditDefect? defect) = await ReadAsync(files[i], kept, cancellationToken);
            if (defect is null && chain.Next != files[i + 1].First)
            {
                defect = new AuditDefect(
                    folder.PathOf(files[i + 1]), 1, chain.Next, 0,
                    $"events {chain.Next} to {files[i + 1].First - 1} are missing before this file");
            }

            if (defect is not null)
            {
                AuditLogEvents.LogRetentionWaits(logger, defect);
                break;
            }

            kept = new AuditAnchor(chain.Next, chain.Previous!);
            bytes -= files[i].Bytes;
        }

        if (kept != anchor || folder.LeftBeforeAnchor.Count > 0)
        {
            await RemoveBeforeAsync(kept, cancellationToken);
        }
    }

    private async Task<bool> IsTooOldAsync(AuditFile file, AuditAnchor kept, DateTimeOffset? now, CancellationToken cancellationToken)
    {
        if (options.RetentionAge is not { } age || now is null)
        {
            return false;
        }

        if (file.LastTime is null)
        {
            (_, DateTimeOffset? last, AuditDefect? defect) = await ReadAsync(file, kept, cancellationToken);
            if (defect is not null)
            {
                AuditLogEvents.LogRetentionWaits(logger, defect);
                return false;
            }

            // Cached, so that the file's age is looked up only once per process.
            file = file with { LastTime = last };
            folder.Replace(file);
        }

        return now - file.LastTime > age;
    }

    private async Task<(AuditChain Chain, DateTimeOffset? LastTime, AuditDefect? Defect)> ReadAsync(
        AuditFile file, AuditAnchor kept, CancellationToken cancellationToken)
    {
        var chain = new AuditChain(file.First, file.First == kept.Sequence ? kept.Previous : null);
        DateTimeOffset? lastTime = null;
        AuditBytes bytes = await AuditBytes.OpenAsync(folder.Disk, folder.PathOf(file), file.Compressed, long.MaxValue, cancellationToken);
        await using var reader = new AuditFileReader(new AuditLineReader(bytes), chain);
        while (await reader.MoveNextAsync(cancellationToken))
        {
            lastTime = reader.Record.Time;
        }

        return (chain, lastTime, reader.Defect);
    }

    // Not cancellable once the anchor is being written: the rest takes only a few small disk calls.
    private async Task RemoveBeforeAsync(AuditAnchor anchor, CancellationToken cancellationToken)
    {
        string temporary = folder.AnchorPath + AuditFormat.TemporarySuffix;
        await folder.Disk.DeleteAsync(temporary, cancellationToken);
        await using (IFile file = await folder.Disk.OpenAsync(temporary, FileOpenMode.CreateNew, cancellationToken))
        {
            await file.WriteAsync(0, anchor.Encode(platform.Clock.GetUtcNow()), Uninterrupted.Token);
            await file.FlushAsync(Uninterrupted.Token);
        }

        using AsyncLock.Holder holder = await folder.Names.EnterAsync(Uninterrupted.Token);
        if (!folder.TryBeginAt(anchor))
        {
            await folder.Disk.DeleteAsync(temporary, Uninterrupted.Token);
            platform.Probes.Reachable("audit.retention-waited");
            return;
        }

        // Replace the anchor even if it is unchanged: the existing one may never have become durable.
        await folder.Disk.RenameAsync(temporary, folder.AnchorPath, Uninterrupted.Token);
        await folder.Disk.FlushDirectoryAsync(folder.Directory, Uninterrupted.Token);
        foreach (string name in folder.LeftBeforeAnchor)
        {
            await folder.Disk.DeleteAsync(DiskPath.Join(folder.Directory, name), Uninterrupted.Token);
        }

        await folder.Disk.FlushDirectoryAsync(folder.Directory, Uninterrupted.Token);
        platform.Probes.Reachable("audit.retired");
        AuditLogEvents.LogRetired(logger, folder.LeftBeforeAnchor.Count, anchor.Sequence);
        folder.LeftBeforeAnchor = [];
    }
}
