// Crash tests of the key-value store: log and tree together, with several concurrent writers. An acknowledged write must be present after
// every crash. Any number of unacknowledged writes may be present, in call order. Each write is atomic, and a refused write is never
// present.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>Runs several concurrent writes, with flushes, compactions and reads between them.</summary>
internal sealed class KeyValueWorkload(KeyValuePlan plan) : IStorageWorkload, IRotCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private readonly Queue<Task> _writes = new();
    private KeyValueExpectation _expectation = KeyValueExpectation.Nothing;
    private WorkloadTrace? _trace;
    private LsmReaders? _readers;
    private bool _failed;

    public object CaptureExpectation() => _expectation;

    public string Operations => string.Join("; ", plan.Tree.Operations);

    public string Describe() => $"store with {plan}";

    public void Adopt(object expectation) => _expectation = (KeyValueExpectation)expectation;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _trace = WorkloadTrace.Of(platform);
        await using var scope = new TaskScope(platform.Tasks, "workload");
        using var prompt = new Promptness("kv", platform, stop);
        KeyValueStore store;
        try
        {
            store = await prompt.CallAsync("opening", () => OpenAsync(platform, scope, stop));
        }
        catch (Exception exception) when (IsDiskFailure(exception)
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // The disk failed or a stop was requested during opening, so the expectation is unchanged.
            await OrderlyEnd.StopAsync(scope.StopAsync);
            return;
        }

        _readers = new LsmReaders(store.Tree);
        try
        {
            IReadOnlyList<KeyValuePair<string, byte[]>>? held = null;
            await _readers.TryAsync(async () => held = await KeyValueExpectation.ReadAsync(store.Tree, stop));
            if (held is not null)
            {
                _expectation = _expectation.Found(_expectation.Find(held));
                await PerformAsync(store, platform, prompt, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // A stop was requested.
        }

        if (!plan.Tree.StopsBusy)
        {
            await SettleAsync();
            await _readers.ReleaseAsync();
        }

        await OrderlyEnd.StopAsync("kv", store.StopAsync, scope);
        await SettleAsync();
        await CheckStoppedAsync(store);
        await _readers.ReleaseAsync();
    }

    public async Task CheckAsync(IPlatform platform, object expectation, CancellationToken stop)
    {
        try
        {
            await RecoverAsync(platform, (KeyValueExpectation)expectation, stop);
        }
        catch (LsmCorruptException exception)
        {
            throw new StorageViolationException("kv.damaged", exception.Message);
        }
    }

    public async Task<bool> CheckRottenAsync(IPlatform platform, object expectation, string path, CancellationToken stop)
    {
        var expected = (KeyValueExpectation)expectation;
        await using var scope = new TaskScope(platform.Tasks, "rot");
        KeyValueStore? store = null;
        try
        {
            store = await KeyValueStore.OpenAsync(platform, scope, plan.Options, stop);
            IReadOnlyList<KeyValuePair<string, byte[]>> held = await KeyValueExpectation.ReadAsync(store.Tree, stop);
            if (!(await store.Tree.VerifyAsync(stop)).IsGood)
            {
                return true;
            }

            _ = expected.Find(held);
            return false;
        }
        catch (Exception exception) when (exception is LogCorruptException || exception.GetBaseException() is LsmCorruptException)
        {
            // If a compaction finds the damage first, the tree fails with the damage as its cause.
            return true;
        }
        finally
        {
            await (store?.StopAsync() ?? Task.CompletedTask);
        }
    }

    private async Task RecoverAsync(IPlatform platform, KeyValueExpectation expected, CancellationToken stop)
    {
        await using (var scope = new TaskScope(platform.Tasks, "check"))
        {
            KeyValueStore store = await OpenAsync(platform, scope, stop);
            TreeContent found = expected.Find(await KeyValueExpectation.ReadAsync(store.Tree, stop));
            await TreeInspector.CheckAsync(store.Tree, found, null, stop);
            expected = expected.Found(found);
            BatchEntry[][] further =
            [
                [new BatchEntry(PlannedChangeKind.DeletePrefix, 1, 0, 0), new BatchEntry(PlannedChangeKind.Put, 7, 0, 300)],
                [new BatchEntry(PlannedChangeKind.Delete, 7, 0, 0), new BatchEntry(PlannedChangeKind.Delete, 2, 0, 0)],
            ];
            foreach (BatchEntry[] changes in further)
            {
                expected = expected.Begin(changes);
                await WriteAsync(store, expected.Pending[^1], stop);
                expected = expected.Acknowledge(expected.Next - 1);
                await store.Tree.FlushAsync(stop);
            }

            await store.SyncAsync(stop);
            await store.StopAsync();
        }

        await using var second = new TaskScope(platform.Tasks, "check-again");
        KeyValueStore again = await OpenAsync(platform, second, stop);
        _ = expected.Find(await KeyValueExpectation.ReadAsync(again.Tree, stop));
        await again.StopAsync();
    }

    private static bool IsDiskFailure(Exception exception) =>
        exception is WriteAheadLogException or LsmException && DiskFailures.Explain(exception);

    private static async Task WriteAsync(KeyValueStore store, PendingBatch write, CancellationToken stop)
    {
        var batch = new WriteBatch();
        TreeContent.Fill(batch, write.Changes, write.Number);
        byte[] key = TreeKeys.BytesOf(TreeKeys.Of(write.Changes[0].Key));
        await ((write.Changes.Count, write.Changes[0].Kind) switch
        {
            (1, PlannedChangeKind.Put) => store.PutAsync(key, TreeContent.ValueOf(write.Changes[0], write.Number, 0).ToBytes(), stop),
            (1, PlannedChangeKind.Delete) => store.DeleteAsync(key, stop),
            _ => store.WriteAsync(batch, stop),
        });
    }

    private async Task<KeyValueStore> OpenAsync(IPlatform platform, TaskScope scope, CancellationToken stop)
    {
        try
        {
            return await KeyValueStore.OpenAsync(platform, scope, plan.Options, stop);
        }
        catch (Exception exception) when (exception is LsmCorruptException or LogCorruptException)
        {
            throw new StorageViolationException("kv.refused-to-open", exception.Message);
        }
    }

    private async Task PerformAsync(KeyValueStore store, IPlatform platform, Promptness prompt, CancellationToken stop)
    {
        foreach (LsmOperation operation in plan.Tree.Operations)
        {
            if (_failed || stop.IsCancellationRequested)
            {
                break;
            }

            if (operation.Kind is not (LsmOperationKind.Apply or LsmOperationKind.Wait))
            {
                // Writes in flight may or may not be visible, so reads are compared only when there are none.
                await SettleAsync();
            }

            if (!_failed)
            {
                await (operation.Kind == LsmOperationKind.Apply
                    ? PerformAsync(store, platform, operation, stop)
                    : prompt.CallAsync(operation.Kind, () => PerformAsync(store, platform, operation, stop)));
            }
        }
    }

    private async Task PerformAsync(KeyValueStore store, IPlatform platform, LsmOperation operation, CancellationToken stop)
    {
        TreeContent now = _expectation.Certain;
        switch (operation.Kind)
        {
            case LsmOperationKind.Replace or LsmOperationKind.MakeRoom or LsmOperationKind.WaitForDurable:
                // The store performs these operations internally.
                break;
            case LsmOperationKind.Apply:
                await BeginAsync(store, platform.Clock, operation.Changes, stop);
                break;
            case LsmOperationKind.Flush:
                await TryAsync(platform, token => store.Tree.FlushAsync(token), stop);
                break;
            case LsmOperationKind.Compact:
                await TryAsync(platform, token => store.Tree.CompactAsync(LsmRange.All, token), stop);
                break;
            case LsmOperationKind.Get or LsmOperationKind.Verify:
                await _readers!.TryAsync(() => TreeInspector.CheckGetsAsync((key, token) => store.GetAsync(key, null, token), now, stop));
                break;
            default:
                await _readers!.PerformAsync(platform, operation, now, stop);
                break;
        }
    }

    private async Task BeginAsync(KeyValueStore store, TimeProvider clock, IReadOnlyList<BatchEntry> changes, CancellationToken stop)
    {
        while (_writes.Count >= plan.InFlightMax)
        {
            await _writes.Dequeue();
        }

        if (!_failed)
        {
            // Update the expectation before the call, because its first write may begin immediately.
            _expectation = _expectation.Begin(changes);
            _writes.Enqueue(FollowAsync(store, clock, _expectation.Pending[^1], stop));
        }
    }

    private async Task FollowAsync(KeyValueStore store, TimeProvider clock, PendingBatch write, CancellationToken stop)
    {
        TimeSpan start = clock.Elapsed();
        try
        {
            await WriteAsync(store, write, stop);
            _expectation = _expectation.Acknowledge(write.Number);
            _trace?.Acknowledged(write.Describe());
        }
        catch (LsmStalledException exception) when (clock.Elapsed() - start < plan.Options.Tree.StallLimit)
        {
            throw new StorageViolationException("kv.stalled-without-waiting", $"a write was refused early: {exception.Message}");
        }
        catch (Exception exception) when (exception is LsmStalledException or LsmClosedException
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            _expectation = _expectation.Refuse(write.Number);
        }
        catch (Exception exception) when (IsDiskFailure(exception))
        {
            // The write's outcome is unknown until the next opening.
            _failed = true;
        }
    }

    private async Task SettleAsync()
    {
        while (_writes.TryDequeue(out Task? write))
        {
            await write;
        }
    }

    private async Task TryAsync(IPlatform platform, Func<CancellationToken, Task> act, CancellationToken stop)
    {
        using Deadline deadline = Deadline.After(platform.Clock, Patience, stop);
        try
        {
            await act(deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Token.IsCancellationRequested)
        {
            // The disk stayed full beyond the timeout.
        }
        catch (LsmException exception) when (exception is not LsmCorruptException)
        {
            LsmReaders.CheckNotDamaged(exception);
            _failed |= exception is LsmFailedException;
        }
    }

    private async Task CheckStoppedAsync(KeyValueStore store)
    {
        foreach (Func<Task> write in (Func<Task>[])
            [
                () => store.PutAsync(TreeKeys.BytesOf("a"), default, Uninterrupted.Token),
                () => store.DeleteAsync(TreeKeys.BytesOf("a"), Uninterrupted.Token),
                () => store.SyncAsync(Uninterrupted.Token),
            ])
        {
            try
            {
                await write();
            }
            catch (LsmClosedException)
            {
                continue;
            }

            throw new StorageViolationException("kv.accepts-after-stop", "a stopped store acknowledged a write");
        }

        await _readers!.CheckClosedAsync();
    }
}
