// Treats a user's object as a host would: creates and starts it, calls it only once it has started, stops it, and then disposes it. If the
// injected fault makes it fail, a host would end the process. So does the run, and counts that it has not checked the stop.

using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>One object of a <see cref="UserSubject{T}"/>.</summary>
#pragma warning disable CA1001 // The token source holds no timer and no handle.
internal sealed class UserComponent<T>(UserSubject<T> subject, StopLab lab, IPlatform platform) : StopComponent
#pragma warning restore CA1001
    where T : notnull
{
    private readonly Lifecycle _lifecycle = subject.Lifecycle;
    private readonly CancellationTokenSource _running = new();
    private readonly TaskCompletionSource _created = new();
    private readonly TaskCompletionSource _started = new();
    private T _instance = default!;
    private Task _run = Task.CompletedTask;
    private bool _isStopping;
    private LifecycleStep? _disposal;

    public override int Operators => subject.Options.Call is null ? 0 : lab.Plan.Callers;

    public override string StopName => NameOf(_lifecycle.Run ?? _lifecycle.Stop!);

    public override bool CanStopWait => _lifecycle is { Run: not null } or { Stop.CanWait: true };

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            await GuardAsync(async () => _instance = await subject.CreateAsync(platform));

            // The test may know the object by an interface that has no disposal, such as IHostedService.
            _disposal = _lifecycle.Disposal ?? (Lifecycle.DisposalOf(typeof(T)) is null ? Lifecycle.DisposalOf(_instance.GetType()) : null);
            _created.SetResult();
            if (_lifecycle.Start is { } start)
            {
                await GuardAsync(() => start.CallAsync(_instance, cancellationToken));
            }
        }
        catch (InvalidOperationException) when (_isStopping)
        {
            // The stop has refused the start.
        }

        if (_lifecycle.Run is { } run && !_isStopping)
        {
            _run = WatchAsync(() => run.CallAsync(_instance, _running.Token));
        }
        else if (Lifecycle.FindBackgroundWork(_instance) is { } background)
        {
            _ = WatchAsync(() => background);
        }

        _started.SetResult();
    }

    public override Task WaitUntilUsableAsync() => _started.Task;

    public override Task ReachStateAsync() => lab.Plan.MayInterruptStart ? _created.Task : _started.Task;

    public override Task OperateAsync(int user) =>
        subject.TryCallAsync(lab.World, () => subject.Options.Call!(_instance, StopLab.Uncancelled));

    public override async Task StopAsync(int way)
    {
        _isStopping = true;
        lab.Note("stop", _lifecycle.Stop is { } named ? $"{NameOf(named)} is called" : $"the token of {StopName} is cancelled");
        using var limit = new CancellationTokenSource();
        using var alarm = new Alarm(lab.World, subject.Options.StopLimit, () => PassLimit(limit));
        _running.Cancel();
        if (_lifecycle.Stop is { } stop)
        {
            await GuardAsync(() => stop.CallAsync(_instance, limit.Token));
        }

        await _run;
        lab.Note("stop", $"{StopName} returns");
    }

    public override async Task CloseAsync()
    {
        try
        {
            await GuardAsync(() => _disposal?.CallAsync(_instance, StopLab.Uncancelled) ?? Task.CompletedTask);
        }
        catch (ObjectDisposedException) when (subject.Options.Stop is not null)
        {
            // The test's own stop has disposed the object.
        }

        _disposal = null;
    }

    // A stop must end the work, but may leave timers, connections and files to the disposal.
    public override bool Owns(LedgerEntry entry) => _disposal is null || entry.Kind == LedgerKind.Task;

    public override bool IsAnswer(Exception exception) => false;

    public override bool IsRefusal(Exception exception) => false;

    private string NameOf(LifecycleStep step) => subject.IsProgram ? subject.Name : $"{subject.Name}.{step.Name}";

    // Only a fault excuses a stop that needs its token. The continuations of the cancellation run in the tasks that wait for it.
    private void PassLimit(CancellationTokenSource limit)
    {
        if (lab.IsDisturbed)
        {
            limit.Cancel();
        }
    }

    private async Task GuardAsync(Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (OperationCanceledException) when (_isStopping)
        {
            // The usual end of cancelled work.
        }
        catch (Exception exception) when (
            lab.IsDisturbed && (_isStopping ? Failures.IsOfInputOrOutput(exception) : Failures.IsOfEnvironment(exception)))
        {
            lab.World.Count(UserSubject<T>.Failed);
            lab.Machine.Crash();

            // A task of a crashed process never continues.
            await new TaskCompletionSource().Task;
        }
    }

    // A failure is reported when it happens, not when the stop finds it.
    private async Task WatchAsync(Func<Task> work)
    {
        try
        {
            await GuardAsync(work);
        }
#pragma warning disable CA1031 // Every other exception is a violation.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            lab.World.Fail(Violation.OfUnhandled(exception, lab.Machine.Name, $"{subject.Name} failed"));
        }
    }
}
