using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm;

public sealed partial class LsmTree
{
    /// <summary>
    /// Starts writing content that will replace the entire tree. Reads, writes and other replacements continue meanwhile.
    /// </summary>
    /// <param name="sequence">The tree's sequence after the replacement.</param>
    /// <exception cref="LsmException">The tree is stopped or has failed.</exception>
    public LsmReplacement BeginReplacement(ulong sequence)
    {
        _core.ThrowIfNotWritable();
        return new LsmReplacement(_core, _openTables, sequence);
    }

    /// <summary>
    /// Durably replaces the tree's content with a finished replacement. Open cursors are unaffected; earlier snapshots become invalid. Must
    /// not run concurrently with <see cref="ApplyAsync"/> or with itself. The tree owns the replacement from this call on, also if the call
    /// fails or is cancelled.
    /// </summary>
    /// <exception cref="LsmException">The tree is stopped or has failed; it is then unknown which content a restart finds.</exception>
    public async Task ReplaceAsync(LsmReplacement replacement, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(replacement);
        Invariant.Check(replacement.IsFinished, "only durable content replaces a tree's content");
        Invariant.Check(Interlocked.Exchange(ref _writing, 1) == 0, "a tree has one writer at a time");
        try
        {
            Invariant.Check(replacement.Sequence > _core.LastSequence, "sequences ascend");
            replacement.IsTaken = true;
            _core.Platform.Probes.Reachable(LsmReplacement.StepProbe);
            await CommitAsync(token => _manifest.ReplaceContentAsync(replacement.Tables, replacement.Sequence, token), cancellationToken);
            _core.Platform.Probes.Reachable(LsmReplacement.StepProbe);
        }
        finally
        {
            Volatile.Write(ref _writing, 0);
        }
    }

    /// <summary>Creates a batch that goes to the disk in parts if it exceeds <see cref="LsmOptions.BatchBytesMax"/>.</summary>
    internal SpillingBatch CreateSpillingBatch() => CreateSpillingBatch(Math.Min(_core.Options.BatchBytesMax, SpillingBatch.PartBytesMax));

    internal SpillingBatch CreateSpillingBatch(long partBytes) => new(this, _core, _openTables, _scope, partBytes);

    /// <summary>Applies a batch whose changes are in durable tables. All earlier batches must have been flushed.</summary>
    internal async Task AddTablesAsync(IReadOnlyList<LsmTable> tables, ulong sequence, CancellationToken cancellationToken)
    {
        Invariant.Check(Interlocked.Exchange(ref _writing, 1) == 0, "a tree has one writer at a time");
        try
        {
            Invariant.Check(sequence > _core.LastSequence, "sequences ascend");
            await CommitAsync(token => _manifest.AddBatchAsync(tables, sequence, token), cancellationToken);
        }
        finally
        {
            Volatile.Write(ref _writing, 0);
        }
    }

    // The caller's task writes the manifest. A stop waits for that write before it closes the file, and ends the retries on a full disk.
    private async Task CommitAsync(Func<CancellationToken, Task> writeManifest, CancellationToken cancellationToken)
    {
        if (!_operations.TryEnter())
        {
            throw new LsmClosedException(_core.Options.Folder);
        }

        try
        {
            using var either = new LinkedCancellation(cancellationToken, _scope.Stopping);
            await writeManifest(either.Token);
        }
        catch (OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new LsmClosedException(_core.Options.Folder);
        }
        finally
        {
            _operations.Exit();
        }
    }
}
