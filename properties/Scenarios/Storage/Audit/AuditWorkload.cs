// Crash tests of the audit log. After every crash, acknowledged events must be present, in order, chained and readable, with the number and
// hash that were returned. Any prefix of the unacknowledged events may be present, and nothing else. Only retention removes events, from
// the beginning, and it records where the chain then starts. A log that has failed recovers once its disk works, and loses no event.

using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Storage.Audit;

/// <summary>Appends events, several at a time, while files are rotated, compressed and removed, and clocks jump.</summary>
internal sealed partial class AuditWorkload(AuditPlan plan) : IStorageWorkload
{
    // Far longer than any drawn fault lasts.
    private const int ReadingInterval = 2;
    private const int RecoverySecondsMax = 600;
    private readonly List<Task> _appends = [];
    private AuditExpectation _expectation = AuditExpectation.Nothing;
    private WorkloadTrace? _trace;
    private ulong _base;
    private int _posted;
    private int _refused;
    private bool _failed;

    public object CaptureExpectation() => _expectation;

    public string Operations => string.Join("; ", plan.Operations);

    public string Describe() => $"audit log with {plan}";

    public void Adopt(object expectation) => _expectation = (AuditExpectation)expectation;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _trace = WorkloadTrace.Of(platform);
        var jumping = new JumpingPlatform(platform);
        await using var scope = new TaskScope(platform.Tasks, "workload");
        using var prompt = new Promptness("audit", platform, stop);
        _expectation = Retiring(_expectation);
        AuditLog log;
        try
        {
            // The result does not matter here; verifying a folder after a crash must not change it.
            await prompt.CallAsync("verifying the folder", () => AuditLog.VerifyFolderAsync(platform.Disk, plan.Options.Directory, stop));
            log = await prompt.CallAsync("opening", () => OpenAsync(jumping, scope, stop));
        }
        catch (Exception exception) when ((exception is AuditException && DiskFailures.Explain(exception))
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // The disk failed or a stop was requested during opening, so the expectation is unchanged.
            return;
        }

        if (await prompt.CallAsync("reading all", () => TryFindAsync(log, stop)))
        {
            _base = (ulong)_expectation.Certain.Count;
            foreach (AuditOperation operation in plan.Operations)
            {
                if (stop.IsCancellationRequested)
                {
                    break;
                }

                await PerformAsync(jumping, log, operation, prompt, stop);
            }
        }

        if (!plan.StopsBusy)
        {
            await SettleAsync();
            await CheckRecoversAsync(platform.Clock, log, stop);
        }

        await OrderlyEnd.StopAsync("audit", log.StopAsync, scope);
        await SettleAsync();
        if (_refused > 0)
        {
            // Events that the stopped log refused must never appear.
            _expectation = _expectation with
            {
                Pending = _expectation.Pending.RemoveRange(_expectation.Pending.Count - _refused, _refused),
            };
        }
    }

    public async Task CheckAsync(IPlatform platform, object expectation, CancellationToken stop)
    {
        AuditExpectation expected = Retiring((AuditExpectation)expectation);
        await using (var scope = new TaskScope(platform.Tasks, "check"))
        {
            AuditLog log = await OpenAsync(platform, scope, stop);
            expected = expected.Find(await AuditContent.ReadAsync(log, stop));
            for (int i = 1; i <= 2; i++)
            {
                string resource = $"after the crash {i}";
                AuditPosition position = await log.AppendAsync(AuditTexts.Event(resource, 30), stop);
                expected = (expected with { Pending = expected.Pending.Add(resource) }).Acknowledged(position);
            _trace?.Acknowledged($"event {position.Sequence}");
                await log.RotateAsync(stop);
            }

            // A plan has few reads, because each one adds operations that can fail. The many recoveries try the other queries.
            if (platform.Random.Get("audit.reading") is var random && random.Next(ReadingInterval) == 0)
            {
                await new AuditReading(platform, log, expected.MayRetire, random.Next(int.MaxValue)).CheckAsync(stop);
            }

            await log.StopAsync();
        }

        await CheckNamesAsync(platform, stop);
        AuditVerification folder = await AuditLog.VerifyFolderAsync(platform.Disk, plan.Options.Directory, stop);
        if (!folder.IsSound || folder.LastHash != expected.LastHash)
        {
            throw new StorageViolationException(
                "audit.not-sound-at-rest",
                $"the folder of a stopped log: {folder.FirstBad}, last hash {folder.LastHash}, expected {expected.LastHash}");
        }

        (long bytes, _) = await RetentionCheck.MeasureAsync(platform.Disk, plan.Options.Directory, stop);
        await using var second = new TaskScope(platform.Tasks, "check-again");
        var jumping = new JumpingPlatform(platform);
        AuditLog again = await OpenAsync(jumping, second, stop);
        AuditContent content = await AuditContent.ReadAsync(again, stop);
        _ = expected.Find(content);
        await RetentionCheck.CheckAsync(jumping, again, plan.Options, bytes, content, stop);
        await RetentionCheck.CheckAfterJumpAsync(jumping, again, plan.Options, stop);
        if (again.RecoveredBytesCut > 0)
        {
            throw new StorageViolationException(
                "audit.cut-after-stop", $"{again.RecoveredBytesCut} bytes were cut although the log was stopped cleanly");
        }

        await again.StopAsync();
    }

    private AuditExpectation Retiring(AuditExpectation expectation) =>
        expectation with
        {
            MayRetire = expectation.MayRetire || plan.Options.RetentionAge is not null || plan.Options.RetentionBytesMax is not null,
        };

    private async Task<AuditLog> OpenAsync(IPlatform platform, TaskScope scope, CancellationToken stop)
    {
        try
        {
            return await AuditLog.OpenAsync(platform, scope, plan.Options, stop);
        }
        catch (AuditCorruptException exception)
        {
            throw new StorageViolationException("audit.refused-to-open", exception.Message);
        }
    }

    // After a stop, no temporary file remains, and no file exists both plain and compressed.
    private async Task CheckNamesAsync(IPlatform platform, CancellationToken stop)
    {
        IReadOnlyList<string> names = await platform.Disk.ListAsync(plan.Options.Directory, stop);
        foreach (string name in names)
        {
            if (name.EndsWith(".tmp", StringComparison.Ordinal) || names.Contains($"{name}.gz"))
            {
                throw new StorageViolationException("audit.left-behind", $"the stopped log left {name} among {string.Join(", ", names)}");
            }
        }
    }

    private async Task<bool> TryFindAsync(AuditLog log, CancellationToken stop)
    {
        try
        {
            _expectation = _expectation.Find(await AuditContent.ReadAsync(log, stop));
            return true;
        }
        catch (Exception exception) when (exception is AuditException
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // A read failed or was cancelled, so the expectation is unchanged.
            return false;
        }
    }

    private async Task PerformAsync(
        JumpingPlatform platform, AuditLog log, AuditOperation operation, Promptness prompt, CancellationToken stop)
    {
        switch (operation.Kind)
        {
            case AuditOperationKind.Append:
                for (int i = 0; i < operation.Count; i++)
                {
                    Post(log, operation.Size, stop);
                }

                break;
            case AuditOperationKind.Rotate:
                _appends.Add(FollowRotationAsync(log.RotateAsync(stop), stop));
                break;
            case AuditOperationKind.Settle:
                await SettleAsync();
                break;
            case AuditOperationKind.Wait:
                await WaitAsync(platform.Clock, stop);
                break;
            case AuditOperationKind.JumpClock:
                platform.SetClock.Jump(TimeSpan.FromHours(operation.Hours));
                break;
            case AuditOperationKind.Verify:
                await prompt.CallAsync("verifying", () => VerifyAsync(log, stop));
                break;
            case AuditOperationKind.Read:
                await prompt.CallAsync("reading", () => ReadAsync(platform, log, operation, stop));
                break;
        }
    }

    private static async Task WaitAsync(TimeProvider clock, CancellationToken stop)
    {
        try
        {
            await clock.DelayAsync(TimeSpan.FromMilliseconds(200), stop);
        }
        catch (OperationCanceledException)
        {
            // The workload is stopping.
        }
    }

    private void Post(AuditLog log, int size, CancellationToken stop)
    {
        // Update the expectation before the call, because its first write may begin immediately.
        string resource = string.Create(CultureInfo.InvariantCulture, $"{_base + (ulong)_posted + 1}");
        _expectation = _expectation with { Pending = _expectation.Pending.Add(resource) };
        _posted++;
        _appends.Add(FollowAsync(log.AppendAsync(AuditTexts.Event(resource, size), stop), _base + (ulong)_posted, stop));
    }

    private async Task FollowAsync(Task<AuditPosition> append, ulong number, CancellationToken stop)
    {
        try
        {
            AuditPosition position = await append;
            if (position.Sequence != number)
            {
                throw new StorageViolationException("audit.wrong-number", $"event {number} was acknowledged as event {position.Sequence}");
            }

            // The log preserves the order of calls, so all earlier events are durable too.
            _expectation = _expectation.Acknowledged(position);
            _trace?.Acknowledged($"event {position.Sequence}");
        }
        catch (AuditException)
        {
            _failed = true;
        }
        catch (Exception exception) when (exception is AuditClosedException
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            _refused++;
        }
    }

    private async Task FollowRotationAsync(Task rotation, CancellationToken stop)
    {
        try
        {
            await rotation;
        }
        catch (AuditException)
        {
            _failed = true;
        }
        catch (Exception exception) when (exception is AuditClosedException
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // Nothing changed.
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

    private async Task VerifyAsync(AuditLog log, CancellationToken stop)
    {
        int certain = _expectation.Certain.Count;
        try
        {
            AuditVerification found = await log.VerifyAsync(stop);
            if (!found.IsSound || found.LastSequence < (ulong)certain)
            {
                throw new StorageViolationException(
                    "audit.not-sound-while-open",
                    $"{found.FirstBad}; events up to {found.LastSequence} were found, {certain} are certain");
            }
        }
        catch (Exception exception) when (exception is AuditException
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // A read failed or was cancelled.
        }
    }

    private async Task ReadAsync(IPlatform platform, AuditLog log, AuditOperation operation, CancellationToken stop)
    {
        try
        {
            await new AuditReading(platform, log, _expectation.MayRetire, operation.Number).CheckAsync(stop);
        }
        catch (Exception exception) when (exception is AuditException
            || (exception is OperationCanceledException && stop.IsCancellationRequested))
        {
            // A read failed or was cancelled.
        }
    }

    /// <summary>The number of the next event shows that each event that failed has been written, and only once.</summary>
    private async Task CheckRecoversAsync(TimeProvider clock, AuditLog log, CancellationToken stop)
    {
        for (int seconds = 0; _failed && await clock.TryDelayAsync(TimeSpan.FromSeconds(1), stop); seconds++)
        {
            if (seconds == RecoverySecondsMax)
            {
                throw new StorageViolationException("audit.stays-failed", $"the disk works, but the log reports: {log.Failure?.Message}");
            }

            if (log.Failure is null)
            {
                _failed = false;
                Post(log, size: 0, stop);
                await SettleAsync();
            }
        }
    }
}
