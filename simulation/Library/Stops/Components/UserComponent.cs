// Treats a user's object as a host would: creates and starts it, calls it only once it has started, stops it, and then disposes it.
//
// If the injected fault makes one of these steps throw, the object is still stopped and disposed. Its tasks, threads and timers
// must end then, because they would keep working. Its connections and files are excused: little code closes them on every path of an error.

using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>One object of a <see cref="UserSubject{T}"/>.</summary>
#pragma warning disable CA1001 // The token sources hold no timer and no handle.
internal sealed class UserComponent<T>(UserSubject<T> subject, StopLab lab, IPlatform platform) : StopComponent
#pragma warning restore CA1001
    where T : notnull
{
    private readonly Lifecycle _lifecycle = subject.Lifecycle;
    private readonly CancellationTokenSource _running = new();
    private readonly CancellationTokenSource _starting = new();
    private readonly TaskCompletionSource _created = new();
    private readonly TaskCompletionSource _started = new();
    private readonly TaskCompletionSource _stopIsDue = new();
    private T _instance = default!;
    private Task _run = Task.CompletedTask;
    private Task? _closing;
    private bool _isStopping;
    private bool _hasStartFailed;
    private bool _hasStopFailed;
    private string? _failure;
    private LifecycleStep? _disposal;

    public override int Operators => subject.Options.Call is null ? 0 : lab.Plan.Callers;

    public override object? Instance => _instance;

    public override string StopName => NameOf(_lifecycle.Run ?? _lifecycle.Stop!);

    public override string StartName => subject.IsProgram ? subject.Name : (_lifecycle.Start ?? _lifecycle.Run)?.Name ?? "its creation";

    public override string? Failure => _failure;

    public override bool IsStopIncomplete => _hasStartFailed || _hasStopFailed;

    public override bool CanStopWait => _lifecycle is { Run: not null } or { Stop.CanWait: true };

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        // A start may retry for as long as the fault lasts. A host that is told to stop then cancels it.
        using (lab.IsDisturbed ? new Alarm(lab.World, subject.Bound, CancelStart) : null)
        {
            _hasStartFailed = !await CreateAsync() || !await TryStartAsync(_starting.Token);
        }

        if (!_hasStartFailed && !_isStopping && _lifecycle.Run is { } run)
        {
            _run = WatchAsync(NameOf(run), () => run.CallAsync(_instance, _running.Token));
        }
        else if (!_hasStartFailed && Lifecycle.FindBackgroundWork(_instance) is { } background)
        {
            _ = WatchAsync($"{subject.Name}.ExecuteAsync", () => background);
        }

        _started.SetResult();
    }

    public override Task WaitUntilUsableAsync() => _started.Task;

    public override Task ReachStateAsync() => lab.Plan.MayInterruptStart ? _created.Task : _started.Task;

    public override async Task OperateAsync(int user)
    {
        if (!_hasStartFailed)
        {
            bool isFirstCall = !lab.HasCallEnded;
            TimeSpan began = lab.Now;
            await subject.TryCallAsync(lab, () => subject.Options.Call!(_instance, StopLab.Uncancelled));

            // A call that always fails after a short time is sometimes pending at a stop too, which proves nothing.
            bool hasWaitedForStop = isFirstCall && _isStopping && !lab.IsDisturbed && lab.Now - began >= subject.Options.RunTime;
            if (hasWaitedForStop)
            {
                UserCounters.CountInterruption(lab.World);
            }
        }
    }

    // A host stops a component as soon as it fails.
    public override async Task WaitForStopAsync(IPlatform platform, TimeSpan time)
    {
        if (time > TimeSpan.Zero)
        {
            using var alarm = new Alarm(lab.World, time, () => _stopIsDue.TrySetResult());
            await _stopIsDue.Task;
        }
    }

    public override async Task StopAsync(int way)
    {
        _isStopping = lab.IsEnding = true;
        if (_instance is null)
        {
            // Its creation has failed.
            return;
        }

        UserCounters.CountStop(lab.World);
        lab.Note("stop", _lifecycle.Stop is { } named ? $"{NameOf(named)} is called" : $"the token of {StopName} is cancelled");
        using var limit = new CancellationTokenSource();
        using var alarm = new Alarm(lab.World, subject.Options.StopLimit, () => PassLimit(limit));
        _running.Cancel();
        if (_lifecycle.Stop is { } stop)
        {
            _hasStopFailed |= !await TryAsync(NameOf(stop), () => stop.CallAsync(_instance, limit.Token));
        }

        await _run;

        // A host ends its singletons in its disposal, and its own RunAsync always makes both calls.
        if (lab.Machine.Process!.Services.HostStops.Count > 0 || (Lifecycle.IsHost(_instance) && _disposal is { CanWait: true }))
        {
            await CloseAsync();
        }

        lab.Note("stop", _hasStopFailed ? "the stop has failed" : $"{StopName} returns");
    }

    // With concurrent stops, several callers may get here.
    public override Task CloseAsync() => _closing ??= DisposeAsync();

    // A stop must end the work, but may leave timers, connections and files to the disposal.
    public override bool Owns(LedgerEntry entry) => entry.Kind == LedgerKind.Task || (_disposal is null
        && (_failure is null || (_instance is not null && entry.Kind is LedgerKind.Timer or LedgerKind.Thread or LedgerKind.Watcher)));

    public override bool IsAnswer(Exception exception) => false;

    public override bool IsRefusal(Exception exception) => false;

    private string NameOf(LifecycleStep step) => subject.IsProgram ? subject.Name : $"{subject.Name}.{step.Name}";

    private async Task DisposeAsync()
    {
        if (_disposal is not { } disposal)
        {
            return;
        }

        try
        {
            _hasStopFailed |= !await TryAsync(NameOf(disposal), () => disposal.CallAsync(_instance, StopLab.Uncancelled));
        }
        catch (ObjectDisposedException) when (subject.Options.Stop is not null)
        {
            // The test's own stop has disposed the object.
        }

        _disposal = null;
    }

    // Only a fault excuses a stop that needs its token. The continuations of the cancellation run in the tasks that wait for it.
    private void PassLimit(CancellationTokenSource limit)
    {
        if (lab.IsDisturbed)
        {
            limit.Cancel();
        }
    }

    private void CancelStart()
    {
        if (_instance is not null && _lifecycle.Start is { HasToken: true } start)
        {
            lab.Note("stop", $"the token of {NameOf(start)} is cancelled");
            _starting.Cancel();
            return;
        }

        lab.World.Count(UserCounters.NotStarted);
        lab.IsAbandoned = true;
        lab.Machine.Crash();
    }

    private async Task<bool> CreateAsync()
    {
        bool isCreated = await TryAsync($"the creation of {subject.Name}", async () => _instance = await subject.CreateAsync(platform));
        if (isCreated)
        {
            // The test may know the object by an interface that has no disposal, like IHostedService, or only a blocking one, like IHost.
            bool isDisposalTheStop = Lifecycle.DisposalOf(typeof(T)) is not null && _lifecycle.Disposal is null;
            _disposal = isDisposalTheStop ? null : Lifecycle.DisposalOf(_instance.GetType());
        }

        _created.SetResult();
        return isCreated;
    }

    private async Task<bool> TryStartAsync(CancellationToken cancellationToken)
    {
        try
        {
            return _lifecycle.Start is not { } start || await TryAsync(NameOf(start), () => start.CallAsync(_instance, cancellationToken));
        }
        catch (InvalidOperationException) when (_isStopping)
        {
            // The stop has refused the start.
            return true;
        }
    }

    // Returns false if the fault has made the step throw.
    private async Task<bool> TryAsync(string name, Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (OperationCanceledException) when (_isStopping)
        {
            // The usual end of cancelled work.
        }
        catch (Exception exception) when (IsCausedByFault(exception))
        {
            lab.World.Count(UserCounters.Failed, _failure is null ? 1 : 0);
            lab.Note("failure", $"{name} throws {exception.GetType().Name}");
            lab.IsEnding = true;
            _failure ??= $"{name} has thrown {exception.GetType().Name} because of the fault";
            _stopIsDue.TrySetResult();
            return false;
        }

        return true;
    }

    // The stop of an object that has failed may throw anything, for example because the start has left a field null.
    private bool IsCausedByFault(Exception exception) => (_isStopping && _failure is not null)
        || (subject.FailuresIn(lab) is var failures
            && (failures.IsOfFault(exception) || (lab.IsDisturbed && !_started.Task.IsCompleted && failures.IsRefusal(exception))));

    // A failure is reported when it happens, not when the stop finds it.
    private async Task WatchAsync(string name, Func<Task> work)
    {
        try
        {
            await TryAsync(name, work);
        }
#pragma warning disable CA1031 // Every other exception is a violation.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            lab.World.Fail(Violation.OfUnhandled(exception, lab.Machine.Name, $"{name} failed"));
        }
    }
}
