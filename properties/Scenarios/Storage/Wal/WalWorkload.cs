// Crash tests of the write-ahead log. After every crash, acknowledged batches must be present, any prefix of the unacknowledged ones may
// be, and nothing else. A log that has lost durable bytes since its stop must refuse to open.

using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Storage.Wal;

/// <summary>Runs appends, overwrites, moves of the start and truncations, several at a time.</summary>
internal sealed class WalWorkload(WalPlan plan) : IStorageWorkload, IRotAfterCrashCheck, IFileLossCheck
{
    private const int EntriesAfterCheck = 2;
    private readonly List<Task> _appends = [];
    private WalExpectation _expectation = WalExpectation.Nothing;
    private WorkloadTrace? _trace;
    private WalModel _accepted = WalModel.Empty;
    private int _posted;
    private int _certain;
    private int _refused;
    private bool _failed;

    public object CaptureExpectation() => _expectation;

    public string Operations => string.Join("; ", plan.Operations);

    public string Describe() => $"log with {plan}";

    public void Adopt(object expectation) => _expectation = (WalExpectation)expectation with { CutBeforeFullDisk = null };

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _trace = WorkloadTrace.Of(platform);
        long? tearsBefore = TearingEventsOf(platform);
        await using var scope = new TaskScope(platform.Tasks, "workload");
        WriteAheadLog log;
        try
        {
            log = await OpenAsync(platform, scope, stop);
        }
        catch (Exception exception) when ((exception is WriteAheadLogException && DiskFailures.Explain(exception))
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // The disk failed or a stop was requested during opening, so the expectation is unchanged.
            return;
        }

        _accepted = _expectation.Find(log.Recovered);
        _expectation = new WalExpectation(_accepted, [], [_accepted]);
        foreach (WalOperation operation in plan.Operations)
        {
            if (_failed || stop.IsCancellationRequested)
            {
                break;
            }

            await PerformAsync(log, operation);
            if (operation is { Kind: WalOperationKind.Settle, Distance: < 3 }
                && await platform.Clock.TryDelayAsync(2 * plan.Options.MarkDelay, stop))
            {
                _expectation = _expectation with { HasRested = true };
            }
        }

        if (!plan.StopsBusy)
        {
            await SettleAsync();
        }

        if (_failed)
        {
            await CheckRefusesAsync(log);
        }

        Task stopping = OrderlyEnd.StopAsync("wal", log.StopAsync, scope);
        if (plan.StopsBusy)
        {
            PostLate(log);
        }

        await stopping;
        PostLate(log);
        await SettleAsync();
        bool wasOnlyFull = _failed && tearsBefore is not null && tearsBefore == TearingEventsOf(platform);
        _expectation = _expectation with
        {
            // Batches that the stopped log refused must never appear.
            Pending = _expectation.Pending.RemoveRange(_expectation.Pending.Count - _refused, _refused),
            CutBeforeFullDisk = wasOnlyFull ? log.Recovered.Cut : null,
        };
    }

    public async Task CheckAsync(IPlatform platform, object expectation, CancellationToken stop)
    {
        var expected = (WalExpectation)expectation;
        WalModel found;
        await using (var scope = new TaskScope(platform.Tasks, "check"))
        {
            WriteAheadLog log = await OpenAsync(platform, scope, stop);
            found = expected.Find(log.Recovered);
            for (ulong i = 1; i <= EntriesAfterCheck; i++)
            {
                ulong term = found.Entries.Count > 0 ? found.Entries[^1].Term : found.Start.Term;
                var batch = new LogBatch
                {
                    Entries = [new LogEntry(found.Last + 1, term + 1, LogEntryKind.Command, Payload(found.Last + 1, 60, 0xCC))],
                };
                await log.AppendAsync(batch, stop);
                found = found.After(batch);
            }

            await log.StopAsync();
        }

        await using var second = new TaskScope(platform.Tasks, "check-again");
        WriteAheadLog again = await OpenAsync(platform, second, stop);
        _ = new WalExpectation(found, [], expected.Past.Add(expected.Certain)).Find(again.Recovered);
        if (again.Recovered.BytesCut > 0)
        {
            throw new StorageViolationException(
                "wal.cut-after-stop", $"{again.Recovered.BytesCut} bytes were cut although the log was stopped cleanly");
        }

        await again.StopAsync();
    }

    public Task<bool> CheckRottenAsync(IPlatform platform, object expectation, string path, CancellationToken stop) =>
        new WalDamageCheck(platform, plan.Options, (WalExpectation)expectation).CheckFlippedBitAsync(stop);

    public bool NoticesRotAfterPowerLoss(object expectation) => ((WalExpectation)expectation).HasRested;

    public Task CheckWithoutAsync(IPlatform platform, object expectation, string path, CancellationToken stop) =>
        new WalDamageCheck(platform, plan.Options, (WalExpectation)expectation).CheckWithoutAsync(path, stop);

    private static long? TearingEventsOf(IPlatform platform) => (platform as SimulatedPlatform)?.Machine.Disk.TearingEvents;

    private static byte[] Payload(ulong index, int size, int salt)
    {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++)
        {
            // Every other entry has a repeating pattern, so that it compresses.
            int part = index % 2 == 0 ? i % 8 : i * i;
            bytes[i] = (byte)(((int)index * 37) + (salt * 11) + (part * 3) + 1);
        }

        return bytes;
    }

    private async Task<WriteAheadLog> OpenAsync(IPlatform platform, TaskScope scope, CancellationToken stop)
    {
        try
        {
            return await WriteAheadLog.OpenAsync(platform, scope, plan.Options, stop);
        }
        catch (LogCorruptException exception)
        {
            throw new StorageViolationException("wal.refused-to-open", exception.Message);
        }
    }

    private async Task PerformAsync(WriteAheadLog log, WalOperation operation)
    {
        ulong first = Math.Max(_accepted.Start.Index + 1, _accepted.Last + 1 - Math.Min((ulong)operation.Distance, _accepted.Last));
        switch (operation.Kind)
        {
            case WalOperationKind.Append:
                Post(log, new LogBatch { Entries = Entries(_accepted.Last + 1, operation) });
                break;
            case WalOperationKind.AppendNext:
                PostNext(log, operation);
                break;
            case WalOperationKind.Refused:
                await PostGapAsync(log, operation);
                break;
            case WalOperationKind.Overwrite:
                Post(log, new LogBatch { Entries = Entries(first, operation) });
                break;
            case WalOperationKind.State when operation.Distance < 3:
                await PostAndCancelAsync(log, new LogBatch { State = State(operation) });
                break;
            case WalOperationKind.State:
                Post(log, new LogBatch { State = State(operation) });
                break;
            case WalOperationKind.StateAndEntries:
                Post(log, new LogBatch { State = State(operation), Entries = Entries(_accepted.Last + 1, operation) });
                break;
            case WalOperationKind.Start when first <= _accepted.Last:
                Post(log, new LogBatch { Start = new LogPosition(first, _accepted.TermOf(first)) });
                break;
            case WalOperationKind.Install:
                Post(log, new LogBatch { Start = new LogPosition(_accepted.Last + 1 + (ulong)operation.Distance, 1_000) });
                break;
            case WalOperationKind.Truncate:
                _appends.Add(FollowTruncationAsync(log.TruncatePrefixAsync(_accepted.Start.Index, Uninterrupted.Token)));
                break;
            case WalOperationKind.Settle:
                await SettleAsync();
                break;
        }
    }

    private byte[] State(WalOperation operation) => Payload((ulong)_posted, Math.Min(operation.Size, WalPlan.StateBytes), 0x55);

    private LogEntry[] Entries(ulong first, WalOperation operation)
    {
        var entries = new LogEntry[operation.Count];
        for (int i = 0; i < entries.Length; i++)
        {
            ulong index = first + (ulong)i;

            // The term distinguishes an entry from the one that it replaces.
            entries[i] = new LogEntry(index, (ulong)_posted + 1, LogEntryKind.Command, Payload(index, operation.Size + i, _posted));
        }

        return entries;
    }

    private void Post(WriteAheadLog log, LogBatch batch, CancellationToken? cancellationToken = null)
    {
        // Update the expectation before the call, because its first write may begin immediately.
        _expectation = _expectation with { Pending = _expectation.Pending.Add(batch) };
        _accepted = _accepted.After(batch);
        _appends.Add(FollowAsync(log.AppendAsync(batch, cancellationToken ?? Uninterrupted.Token), ++_posted));
    }

    /// <summary>A cancellation can only end the wait for room in the queue, and the batch must then never appear in the log.</summary>
    private async Task PostAndCancelAsync(WriteAheadLog log, LogBatch batch)
    {
        using var cancellation = new CancellationTokenSource();
        WalModel before = _accepted;
        Post(log, batch, cancellation.Token);
        cancellation.Cancel();
        try
        {
            await _appends[^1];
        }
        catch (OperationCanceledException)
        {
            _appends.RemoveAt(_appends.Count - 1);
            _posted--;
            _accepted = before;
            _expectation = _expectation with { Pending = _expectation.Pending.RemoveAt(_expectation.Pending.Count - 1) };
        }
    }

    // Appends to a stopping or stopped log. The log must either refuse the batch or keep it, and must not leave the caller waiting.
    private void PostLate(WriteAheadLog log) =>
        Post(log, new LogBatch { Entries = Entries(_accepted.Last + 1, new WalOperation(WalOperationKind.Append, 1, 8, 0)) });

    private void PostNext(WriteAheadLog log, WalOperation operation)
    {
        LogEntry entry = Entries(_accepted.Last + 1, operation with { Count = 1 })[0];
        var batch = new LogBatch { Entries = [entry] };
        _expectation = _expectation with { Pending = _expectation.Pending.Add(batch) };
        _accepted = _accepted.After(batch);
        _appends.Add(
            FollowAsync(
                CheckIndexAsync(log.AppendNextAsync(entry.Term, entry.Kind, entry.Payload, Uninterrupted.Token), entry.Index),
                ++_posted));
    }

    private static async Task CheckIndexAsync(Task<ulong> append, ulong expected)
    {
        ulong index = await append;
        if (index != expected)
        {
            throw new StorageViolationException(
                "wal.wrong-index", string.Create(CultureInfo.InvariantCulture, $"entry {expected} was given index {index}"));
        }
    }

    private async Task PostGapAsync(WriteAheadLog log, WalOperation operation)
    {
        ulong index = _accepted.Last + 2 + (ulong)operation.Distance;
        try
        {
            await log.AppendAsync(new LogBatch { State = State(operation), Entries = Entries(index, operation) }, Uninterrupted.Token);
        }
        catch (ArgumentException)
        {
            return;
        }
        catch (WriteAheadLogException)
        {
            _failed = true;
            return;
        }

        throw new StorageViolationException(
            "wal.gap-accepted", string.Create(CultureInfo.InvariantCulture, $"entry {index} was accepted after {_accepted.Last}"));
    }

    private async Task FollowAsync(Task append, int number)
    {
        try
        {
            await append;
        }
        catch (WriteAheadLogException)
        {
            _failed = true;
            return;
        }
        catch (LogClosedException)
        {
            _refused++;
            return;
        }
        catch (ArgumentException exception)
        {
            throw new StorageViolationException("wal.refused-what-fits", exception.Message);
        }

        // The log preserves the order of calls, so all earlier batches are durable too.
        if (number > _certain)
        {
            _expectation = _expectation.Acknowledged(number - _certain);
            _certain = number;
            _trace?.Acknowledged($"batch {number}, so the log must end at entry {_expectation.Certain.Last}");
        }
    }

    private async Task FollowTruncationAsync(Task truncation)
    {
        try
        {
            await truncation;
        }
        catch (WriteAheadLogException)
        {
            _failed = true;
        }
        catch (LogClosedException)
        {
            // Nothing was deleted.
        }
    }

    private async Task SettleAsync()
    {
        for (int i = 0; i < _appends.Count; i++)
        {
            await _appends[i];
        }

        _appends.Clear();
    }

    private async Task CheckRefusesAsync(WriteAheadLog log)
    {
        try
        {
            await log.AppendAsync(
                new LogBatch { Entries = [new LogEntry(_accepted.Last + 1, 1, LogEntryKind.Command, Payload(1, 8, 0xEE))] },
                Uninterrupted.Token);
        }
        catch (WriteAheadLogException)
        {
            return;
        }

        throw new StorageViolationException(
            "wal.accepts-after-failure",
            string.Create(CultureInfo.InvariantCulture, $"the log failed, and then acknowledged batch {_posted + 1}"));
    }
}
