using SimGraph.Runtime;
using SimGraph.Runtime.Time;

namespace SimGraph.Storage.Lsm;

public sealed partial class LsmTree
{
    /// <summary>
    /// Makes a batch visible atomically, under a sequence above <see cref="LastSequence"/>; the batch may be reused afterwards. The caller
    /// must already have made it durable. One call at a time. Completes synchronously unless it has to wait for room.
    /// </summary>
    /// <exception cref="ArgumentException">The batch exceeds a limit of the options; nothing was changed.</exception>
    /// <exception cref="LsmStalledException">The wait for room timed out; nothing was changed.</exception>
    /// <exception cref="LsmFailedException">The tree failed, now or before; nothing was changed.</exception>
    /// <exception cref="LsmClosedException">The tree is stopped; nothing was changed.</exception>
    public async ValueTask ApplyAsync(WriteBatch batch, ulong sequence, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(batch);
        Invariant.Check(Interlocked.Exchange(ref _writing, 1) == 0, "a tree has one writer at a time");
        try
        {
            Invariant.Check(sequence > _core.LastSequence, "sequences ascend");
            CheckLimits(batch);
            if (batch.Bytes > _room)
            {
                await MakeRoomCoreAsync(batch.Bytes, cancellationToken);
            }
            else
            {
                _core.ThrowIfNotWritable();
            }

            _room = 0;
            _core.Insert(batch, sequence);
        }
        finally
        {
            Volatile.Write(ref _writing, 0);
        }
    }

    /// <summary>
    /// Waits until a batch of this many bytes can be applied without waiting. A caller that logs a batch before applying it calls this
    /// first, so that a logged batch is never refused. One call at a time, and not during <see cref="ApplyAsync"/>.
    /// </summary>
    /// <exception cref="LsmException">Thrown in the same cases as by <see cref="ApplyAsync"/>.</exception>
    public async ValueTask MakeRoomAsync(long bytes, CancellationToken cancellationToken)
    {
        Invariant.Check(Interlocked.Exchange(ref _writing, 1) == 0, "a tree has one writer at a time");
        try
        {
            await MakeRoomCoreAsync(bytes, cancellationToken);

            // The room stays available, because only the writer consumes it.
            _room = bytes;
        }
        finally
        {
            Volatile.Write(ref _writing, 0);
        }
    }

    /// <summary>Throws if the batch exceeds a limit of the tree.</summary>
    /// <exception cref="ArgumentException">The message names the oversized item and the option that limits it.</exception>
    public void CheckLimits(WriteBatch batch)
    {
        ArgumentNullException.ThrowIfNull(batch);
        if (batch.Bytes > _core.Options.BatchBytesMax)
        {
            throw new ArgumentException(
                $"a batch of {batch.Bytes} bytes is larger than the limit of {_core.Options.BatchBytesMax} (BatchBytesMax)",
                nameof(batch));
        }

        if (batch.LongestKeyBytes > _core.Options.KeyBytesMax)
        {
            throw new ArgumentException(
                $"a key of {batch.LongestKeyBytes} bytes is longer than the limit of {_core.Options.KeyBytesMax} (KeyBytesMax)",
                nameof(batch));
        }

        if (batch.LongestValueBytes > _core.Options.ValueBytesMax)
        {
            throw new ArgumentException(
                $"a value of {batch.LongestValueBytes} bytes is longer than the limit of {_core.Options.ValueBytesMax} (ValueBytesMax)",
                nameof(batch));
        }
    }

    /// <summary>
    /// Flushes all batches applied so far, so that <see cref="DurableSequence"/> covers them. On a full disk it waits as long as a write
    /// would.
    /// </summary>
    /// <exception cref="LsmStalledException">No flush succeeded before the timeout; the tree keeps retrying.</exception>
    /// <exception cref="LsmFailedException">The tree failed, now or before.</exception>
    /// <exception cref="LsmClosedException">The tree is stopped.</exception>
    public async Task FlushAsync(CancellationToken cancellationToken)
    {
        _core.ThrowIfNotWritable();
        ulong sequence = _core.LastSequence;
        ulong durable = _core.DurableSequence;
        long failures = _core.Counters.Failures;
        while (durable < sequence)
        {
            // Each flushed memtable counts as progress and restarts the timeout.
            using Deadline deadline = Deadline.After(_core.Platform.Clock, _core.Options.StallLimit, cancellationToken);
            try
            {
                durable = await FlushFurtherAsync(sequence, durable, deadline.Token);
            }
            catch (OperationCanceledException) when (deadline.Expired)
            {
                ThrowUnlessWaiting(failures, _core.FlushTrouble ?? "the flush is slow");
            }
        }
    }

    private async Task<ulong> FlushFurtherAsync(ulong sequence, ulong from, CancellationToken cancellationToken)
    {
        while (true)
        {
            long seen = _core.Changes.Count;
            _core.ThrowIfNotWritable();
            ulong durable = _core.DurableSequence;
            if (durable > from)
            {
                return durable;
            }

            _core.RotateFor(sequence);
            await _core.Changes.WaitBeyondAsync(seen, cancellationToken);
        }
    }

    /// <summary>Waits until the durable sequence exceeds <paramref name="beyond"/>, and returns it. Used to truncate a log.</summary>
    /// <exception cref="LsmFailedException">The tree failed, now or before.</exception>
    /// <exception cref="LsmClosedException">The tree is stopped.</exception>
    public async ValueTask<ulong> WaitForDurableAsync(ulong beyond, CancellationToken cancellationToken)
    {
        while (true)
        {
            long seen = _core.Changes.Count;
            ulong durable = _core.DurableSequence;
            if (durable > beyond)
            {
                return durable;
            }

            _core.ThrowIfNotWritable();
            await _core.Changes.WaitBeyondAsync(seen, cancellationToken);
        }
    }

    /// <summary>Flushes, then compacts a range into one level, removing the deletes and hidden versions that no snapshot needs.</summary>
    /// <exception cref="LsmException">The compaction failed and was left incomplete, or the tree is stopped.</exception>
    public async Task CompactAsync(LsmRange range, CancellationToken cancellationToken)
    {
        await FlushAsync(cancellationToken);
        await _compaction.CompactAsync(range, cancellationToken);
    }

    /// <summary>Waits like a write until level 0 has room for further tables.</summary>
    internal ValueTask WaitForRoomInLevelZeroAsync(CancellationToken cancellationToken) =>
        _core.WhyLevelZeroIsFull() is { } reason ? StallAsync(bytes: null, reason, cancellationToken) : ValueTask.CompletedTask;

    // A batch without a size goes to level 0, and needs no room in a memtable.
    private string? TryMakeRoom(long? bytes) => bytes is { } inMemory ? _core.TryMakeRoom(inMemory) : _core.WhyLevelZeroIsFull();

    private ValueTask MakeRoomCoreAsync(long bytes, CancellationToken cancellationToken)
    {
        _core.ThrowIfNotWritable();
        return _core.TryMakeRoom(bytes) is { } reason ? StallAsync(bytes, reason, cancellationToken) : ValueTask.CompletedTask;
    }

    private async ValueTask StallAsync(long? bytes, string firstReason, CancellationToken cancellationToken)
    {
        LsmEvents.LogStalled(_core.Logger, _core.Options.Folder, firstReason);
        _core.Platform.Probes.Reachable("lsm.stalled");
        TimeProvider clock = _core.Platform.Clock;
        TimeSpan start = clock.Elapsed();
        long failures = _core.Counters.Failures;
        try
        {
            while (await WaitForRoomAsync(bytes, cancellationToken) is { } reason)
            {
                ThrowUnlessWaiting(failures, reason);
            }
        }
        finally
        {
            _core.Counters.AddStall(clock.Elapsed() - start);
        }
    }

    // Returns null once there is room, or the reason why there is none at the time limit.
    private async ValueTask<string?> WaitForRoomAsync(long? bytes, CancellationToken cancellationToken)
    {
        using Deadline deadline = Deadline.After(_core.Platform.Clock, _core.Options.StallLimit, cancellationToken);
        while (true)
        {
            long seen = _core.Changes.Count;
            _core.ThrowIfNotWritable();
            if (TryMakeRoom(bytes) is null)
            {
                return null;
            }

            try
            {
                await _core.Changes.WaitBeyondAsync(seen, deadline.Token);
            }
            catch (OperationCanceledException) when (deadline.Expired)
            {
                // Check once more, because the reason may now be more specific.
                return TryMakeRoom(bytes);
            }
        }
    }

    // Time alone proves nothing, because the process may have been paused or starved. Nor does one failure whose retry is slow.
    private void ThrowUnlessWaiting(long failuresBefore, string reason)
    {
        bool keepsFailing = _core.HasTrouble && _core.Counters.Failures > failuresBefore + 1;
        if (keepsFailing || !_core.Options.WaitsForSlowWork)
        {
            throw new LsmStalledException(_core.Options.Folder, _core.Options.StallLimit, reason);
        }

        LsmEvents.LogStalled(_core.Logger, _core.Options.Folder, reason);
    }
}
