// Takes backups of a running cluster through the client protocol, from the member that has applied the most, or else from any that serves
// them. The base comes from one member over one connection, and restarts if that connection breaks. Entries may come from any member that
// SourceCheck has found to have the same history. CommitBarrier makes sure that the member is current.
//
// Concurrency model: a call runs on the caller's task and starts none; one call at a time per folder. Fault model: members may refuse,
// stop, go silent or compact their logs; the disk may fail at any call, or the process may end. The folder then holds the backup that its
// last manifest describes, or no backup if there is no manifest.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Backup.Taking;
using SimGraph.Replication.Backup.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Backup;

/// <summary>Takes a backup into a folder of the platform's disk, and continues it.</summary>
public sealed class BackupTaker
{
    // Entries are read between chunks, or the logs could be compacted during a long transfer. This limit keeps a flood of entries from
    // starving the chunks.
    private const int AnswersPerChunk = 16;

    // A member that has nothing newer this often in a row may be cut off from the majority, so the others are asked.
    private const int IdlePollsMax = 5;

    private readonly IPlatform _platform;
    private readonly BackupOptions _options;
    private readonly BackupFolder _folder;
    private readonly CommitBarrier _barrier;
    private readonly ILogger _logger;
    private readonly UncommittedEntries _uncommitted;

    /// <param name="platform">Clock, network, disk and randomness.</param>
    /// <param name="options">Validated here.</param>
    /// <exception cref="ArgumentException">The options are invalid.</exception>
    public BackupTaker(IPlatform platform, BackupOptions options)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _options = options;
        _folder = new BackupFolder(platform.Disk, options.Folder) { BufferBytes = options.BufferBytes };
        _barrier = new CommitBarrier(platform, options);
        _logger = platform.Logging.CreateLogger("SimGraph.Replication.Backup");
        _uncommitted = new UncommittedEntries(options, _logger);
    }

    /// <summary>Takes a full backup: a state with every committed write, plus the entries committed while that state is copied.</summary>
    /// <exception cref="BackupException">
    /// The folder already holds a backup, or no current member served the request, in which case the folder holds no backup.
    /// </exception>
    /// <exception cref="Folder.DataFolderException">Another process writes to the folder.</exception>
    /// <exception cref="DiskException">The disk failed; the folder holds the complete backup, or none.</exception>
    public async Task<BackupSummary> TakeAsync(CancellationToken cancellationToken)
    {
        await using IAsyncDisposable held = await _folder.LockAsync(cancellationToken);
        var rotation = new MemberRotation(_platform, _options);
        await rotation.ChooseNewestAsync(cancellationToken);
        while (true)
        {
            await _folder.PrepareAsync(cancellationToken);
            try
            {
                await using BackupSource source = await BackupSource.ConnectAsync(_platform, _options, rotation.Next(0), cancellationToken);
                await _barrier.PassAsync(source, end: default, cancellationToken);
                BackupSummary taken = (await CopyAsync(source, cancellationToken)).Summarize();
                BackupLog.Taken(_logger, taken.ClusterId, source.Address, taken.Base, taken.End, taken.Bytes);
                return taken;
            }
            catch (SourceFailedException exception)
            {
                await NextAttemptAsync(rotation, exception, cancellationToken);
            }
        }
    }

    /// <summary>Appends all entries that were committed before the call to the backup in the folder.</summary>
    /// <exception cref="BackupGapException">The members' logs start after the backup's end, so it cannot be continued.</exception>
    /// <exception cref="BackupException">There is no backup, it has another history, or no current member served it.</exception>
    /// <exception cref="BackupCorruptException">A file of the backup is missing or damaged. The call reads them all.</exception>
    /// <exception cref="Folder.DataFolderException">Another process writes to the folder.</exception>
    /// <exception cref="DiskException">The disk failed; the folder holds either the previous or the extended backup.</exception>
    public async Task<BackupSummary> ContinueAsync(CancellationToken cancellationToken)
    {
        await using IAsyncDisposable held = await _folder.LockAsync(cancellationToken);
        BackupManifest manifest = await LoadAsync(cancellationToken);
        await BackupVerification.CheckFilesAsync(new BackupReader(_folder, manifest), cancellationToken);
        await using var archive = new EntryArchive(_folder, manifest, _options.FileBytesMax);
        var rotation = new MemberRotation(_platform, _options);
        await rotation.ChooseNewestAsync(cancellationToken);
        while (true)
        {
            NetworkAddress member = rotation.Next(archive.End.Index);
            try
            {
                await using BackupSource source = await BackupSource.ConnectAsync(_platform, _options, member, cancellationToken);
                if (await CatchUpAsync(source, archive, rotation, cancellationToken))
                {
                    await _uncommitted.AppendAsync(source, archive, cancellationToken);
                    return (await PublishAsync(archive, manifest, cancellationToken)).Summarize();
                }

                manifest = await PublishAsync(archive, manifest, cancellationToken);
                RecordCut(rotation, member, archive);
            }
            catch (SourceFailedException exception)
            {
                RecordFailure(rotation, member, archive, exception);
                await NextAttemptAsync(rotation, exception, cancellationToken);
            }
        }
    }

    /// <summary>
    /// Continues the backup repeatedly until cancelled, so that its end never lags by much more than <see
    /// cref="BackupOptions.FollowInterval"/>.
    /// </summary>
    /// <exception cref="BackupGapException">The members' logs start after the backup's end, so it cannot be continued.</exception>
    /// <exception cref="BackupException">
    /// There is no backup, or it belongs to another cluster. Unavailable members are retried and do not cause this exception.
    /// </exception>
    /// <exception cref="BackupCorruptException">The manifest is damaged, or a file is missing. The call reads no other file.</exception>
    /// <exception cref="Folder.DataFolderException">Another process writes to the folder.</exception>
    /// <exception cref="DiskException">The disk failed; the folder holds a valid backup, up to one of its published ends.</exception>
    /// <exception cref="OperationCanceledException">The call was cancelled; the folder holds a valid backup.</exception>
    public async Task FollowAsync(CancellationToken cancellationToken)
    {
        await using IAsyncDisposable held = await _folder.LockAsync(cancellationToken);
        BackupManifest manifest = await LoadAsync(cancellationToken);
        await using var archive = new EntryArchive(_folder, manifest, _options.FileBytesMax);
        var rotation = new MemberRotation(_platform, _options);
        await rotation.ChooseNewestAsync(cancellationToken);
        while (true)
        {
            NetworkAddress member = rotation.Next(archive.End.Index);
            try
            {
                await using BackupSource source = await BackupSource.ConnectAsync(_platform, _options, member, cancellationToken);
                for (int idle = 0; ;)
                {
                    ulong end = archive.End.Index;
                    EntriesOutcome outcome = await ExtendAsync(source, archive, rotation, AnswersPerChunk, cancellationToken);
                    manifest = await PublishAsync(archive, manifest, cancellationToken);
                    if (outcome == EntriesOutcome.Cut)
                    {
                        RecordCut(rotation, member, archive);
                        break;
                    }

                    rotation.Succeeded();
                    idle = archive.End.Index > end ? 0 : idle + 1;
                    if (idle > 0 && idle % IdlePollsMax == 0 && await HasBetterMemberAsync(source, archive, rotation, cancellationToken))
                    {
                        break;
                    }

                    await _platform.Clock.DelayAsync(
                        outcome == EntriesOutcome.NothingNewer ? _options.FollowInterval : TimeSpan.Zero, cancellationToken);
                }
            }
            catch (SourceFailedException exception)
            {
                manifest = await PublishAsync(archive, manifest, cancellationToken);
                RecordFailure(rotation, member, archive, exception);
                BackupLog.SourceFailed(_logger, exception.Message);
                await rotation.BackOffAsync(cancellationToken);
            }
        }
    }

    /// <summary>Reads all entries that are committed by now. Returns false if the member has discarded some of them.</summary>
    private async Task<bool> CatchUpAsync(
        BackupSource source, EntryArchive archive, MemberRotation rotation, CancellationToken cancellationToken)
    {
        // Even a member that is not current may have entries that the others have discarded.
        if (await ExtendAsync(source, archive, rotation, int.MaxValue, cancellationToken) == EntriesOutcome.Cut)
        {
            return false;
        }

        await _barrier.PassAsync(source, archive.End, cancellationToken);
        if (await ExtendAsync(source, archive, rotation, int.MaxValue, cancellationToken) == EntriesOutcome.Cut)
        {
            return false;
        }

        return source.HasSameHistory ? true : throw new SourceFailedException(
            $"{source.Address} has not applied entry {archive.End}, the end of the backup: it lags, or has another history");
    }

    /// <summary>Whether another member has newer entries than this idle one. Otherwise this one has to be current.</summary>
    private async Task<bool> HasBetterMemberAsync(
        BackupSource source, EntryArchive archive, MemberRotation rotation, CancellationToken cancellationToken)
    {
        if (await rotation.ChooseNewestAsync(cancellationToken) > archive.End.Index)
        {
            return true;
        }

        await _barrier.PassAsync(source, archive.End, cancellationToken);
        return false;
    }

    /// <summary>Acts as <see cref="PullAsync"/>, once the member has shown that it has the history of the backup.</summary>
    private async Task<EntriesOutcome> ExtendAsync(
        BackupSource source, EntryArchive archive, MemberRotation rotation, int answersMax, CancellationToken cancellationToken)
    {
        EntriesOutcome outcome = await new SourceCheck(_platform, _folder, _options.State, archive).RunAsync(source, cancellationToken)
            ?? await PullAsync(source, archive, answersMax, cancellationToken);
        return outcome == EntriesOutcome.Cut || !rotation.IsCutAfter(archive.End.Index) ? outcome
            : throw new SourceFailedException($"{source.Address} lags: it has applied nothing after {archive.End}");
    }

    private async Task<BackupManifest> LoadAsync(CancellationToken cancellationToken)
    {
        BackupManifest manifest = await _folder.LoadAsync(cancellationToken);
        if (manifest.ClusterId != _options.ClusterId)
        {
            throw new BackupException(
                $"'{_folder.DisplayPath}' holds a backup of cluster '{manifest.ClusterId}', not of '{_options.ClusterId}'");
        }

        // A test restore that was interrupted has left a copy of the state.
        await TrialRestore.ClearAsync(_platform.Disk, _folder.TrialPath, cancellationToken);
        await _folder.RequireFilesAsync(manifest, cancellationToken);

        // A manifest that an earlier attempt failed to flush is readable, but a power loss could still revert it. Rewrite it before
        // reporting that the backup extends this far.
        await _folder.PublishAsync(manifest, cancellationToken);
        return manifest;
    }

    private async Task<BackupManifest> CopyAsync(BackupSource source, CancellationToken cancellationToken)
    {
        FrozenAnswer frozen = await source.FreezeAsync(cancellationToken);
        ulong id = (ulong)_platform.Random.Get("backup.id").NextInt64(1, long.MaxValue);
        var header = new BackupFileHeader(BackupFileKind.Base, id, frozen.Position);
        await using BackupFileWriter state = await BackupFileWriter.CreateAsync(
            _folder, _folder.BasePath(frozen.Position.Index), header, cancellationToken);
        var manifest = new BackupManifest(id, _options.ClusterId, frozen.Position, frozen.Digest, default, frozen.Digest, []);
        await using var archive = new EntryArchive(_folder, manifest, _options.FileBytesMax);
        await CopyStateAsync(source, state, archive, cancellationToken);
        await PullAsync(source, archive, int.MaxValue, cancellationToken);
        await _uncommitted.AppendAsync(source, archive, cancellationToken);
        if (archive.End.Index == 0)
        {
            // The cluster may still have data: it may be refusing this member, or the member has restarted without a quorum.
            throw new SourceFailedException($"{source.Address} has applied nothing yet, so it has no state to back up");
        }

        // The release comes last, because only the frozen state keeps a connection open beyond its age limit.
        ClusterUid cluster = await source.ReleaseAsync(cancellationToken);
        archive.Confirm(cluster.Value);
        await state.FlushAsync(cancellationToken);
        manifest = await archive.FlushAsync(cancellationToken) with { BaseFile = new BackupFileRecord(state.Length, state.Hash) };
        await _folder.PublishAsync(manifest, cancellationToken);
        _platform.Probes.Sometimes(manifest.Files.Count > 0, "backup.taken-while-writing");
        return manifest;
    }

    private async Task CopyStateAsync(
        BackupSource source, BackupFileWriter state, EntryArchive archive, CancellationToken cancellationToken)
    {
        ulong length = 0;
        ulong hash = 0;
        for (uint number = 0; ; number++)
        {
            ChunkAnswer chunk = await source.ReadChunkAsync(number, cancellationToken);
            _platform.Probes.Reachable("backup.take.step");
            if (!chunk.Data.IsEmpty)
            {
                length += (ulong)chunk.Data.Length;
                hash = StagedState.NextHash(hash, chunk.Data.Span);
                await state.AppendAsync(default, chunk.Data, cancellationToken);
            }

            await PullAsync(source, archive, AnswersPerChunk, cancellationToken);
            if (!chunk.IsLast)
            {
                continue;
            }

            if (chunk.StateLength != length || chunk.StateHash != hash)
            {
                throw new SourceFailedException(
                    $"{source.Address}: the state arrived as {length} bytes, and not as the {chunk.StateLength} bytes that were sent");
            }

            return;
        }
    }

    /// <summary>Reads entries up to the index that the member had applied at its first response.</summary>
    /// <returns>
    /// Found: there may be more. NothingNewer: the archive has caught up. Cut: the member has compacted the needed entries.
    /// </returns>
    private async Task<EntriesOutcome> PullAsync(
        BackupSource source, EntryArchive archive, int answersMax, CancellationToken cancellationToken)
    {
        ulong? target = null;
        for (int answers = 0; answers < answersMax; answers++)
        {
            (EntriesAnswer answer, ulong applied) = await source.ReadWithDigestAsync(archive.End, cancellationToken);
            if (answer.Outcome == EntriesOutcome.Cut)
            {
                return EntriesOutcome.Cut;
            }

            await archive.AddAsync(answer, cancellationToken);
            _platform.Probes.Sometimes(answer.Outcome == EntriesOutcome.Found, "backup.extend.step");
            target ??= applied;
            if (archive.End.Index >= target)
            {
                // If one answer was not enough, clients write so fast that a pause could cost the backup its place.
                return answers == 0 ? EntriesOutcome.NothingNewer : EntriesOutcome.Found;
            }

            if (answer.Outcome == EntriesOutcome.NothingNewer)
            {
                return EntriesOutcome.NothingNewer;
            }
        }

        return EntriesOutcome.Found;
    }

    private async Task<BackupManifest> PublishAsync(EntryArchive archive, BackupManifest before, CancellationToken cancellationToken)
    {
        if (!archive.HasUnpublished || archive.IsUnconfirmed)
        {
            return before;
        }

        BackupManifest manifest = await archive.FlushAsync(cancellationToken);
        await _folder.RequireFilesAsync(manifest, cancellationToken);
        await _folder.PublishAsync(manifest, cancellationToken);
        BackupLog.Extended(_logger, manifest.ClusterId, manifest.End);
        return manifest;
    }

    private async Task NextAttemptAsync(MemberRotation rotation, SourceFailedException failure, CancellationToken cancellationToken)
    {
        if (rotation.Failed + 1 >= rotation.AttemptsMax)
        {
            throw new BackupException(
                $"no member served the backup in {rotation.AttemptsMax} attempts; the last one failed with: {failure.Message}", failure);
        }

        BackupLog.SourceFailed(_logger, failure.Message);
        await rotation.BackOffAsync(cancellationToken);
    }

    private void RecordCut(MemberRotation rotation, NetworkAddress member, EntryArchive archive)
    {
        if (rotation.RecordCut(member, archive.End.Index))
        {
            throw Gap(rotation, archive);
        }
    }

    private void RecordFailure(MemberRotation rotation, NetworkAddress member, EntryArchive archive, SourceFailedException failure)
    {
        rotation.RecordFailure(member, failure.Message);
        if (rotation.IsCutAfter(archive.End.Index) && rotation.Failed + 1 >= rotation.AttemptsMax)
        {
            throw Gap(rotation, archive);
        }
    }

    private BackupGapException Gap(MemberRotation rotation, EntryArchive archive)
    {
        _platform.Probes.Reachable("backup.gap");
        return rotation.Gap(_folder.DisplayPath, archive.End);
    }
}
