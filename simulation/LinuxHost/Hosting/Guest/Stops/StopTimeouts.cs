using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Causes;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>
/// Notices that a stop has waited in vain: a wait of its own, such as <c>Join(5000)</c>, <c>WaitAsync(limit)</c> or a
/// <c>Task.WhenAny</c> with a delay, or the token of its caller has timed out.
/// </summary>
internal sealed class StopTimeouts(HostedProcess process, OwnCode own, WorkLedger ledger)
{
    // A shorter wait usually polls, or may time out because a thread stalls.
    private const int MillisecondsMin = 500;
    private const int WaitsMax = 64;
    private const int PausesOfPollingMin = 3;

    // The timers of .NET may fire a tick early.
    private static readonly TimeSpan Slack = TimeSpan.FromMilliseconds(5);

    // The waiter is a thread or a timer.
    private readonly List<(object Waiter, ObservedStop Stop, int Milliseconds, TimeSpan Began, StackTrace? Stack)> _waits = [];

    private TimeSpan Now => process.Machine.World.Now;

    // Under a fault, a timeout of a service is the intended reaction, and no defect.
    private bool IsDisturbed => ledger.Harness is null && (process.Shared.Causes.Latest is not null || process.Timing.HasStalled);

    /// <summary>Receives each call while a stop is pending. A wait has ended when its thread calls again, or its timer fires.</summary>
    public void OnCall(HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        // A blocked thread polls its handles with waits of length zero. They do not end its wait.
        if (milliseconds == 0 && IsBlocking(call))
        {
            return;
        }

        object? waiter = call == ThreadCall.FireTimer ? subject : self;
        int index = _waits.Count == 0 ? -1 : IndexOf(waiter);
        if (index < 0)
        {
            return;
        }

        (_, ObservedStop stop, int limit, TimeSpan began, StackTrace? stack) = _waits[index];
        _waits.RemoveAt(index);
        bool hasExpired = Now - began >= TimeSpan.FromMilliseconds(limit) - Slack;
        bool isJudged = stop.IsPending && !IsDisturbed;
        if (hasExpired && isJudged && (waiter == self || IsTimeLimit(waiter!)))
        {
            OnExpired(stop, limit, stack);
        }
    }

    /// <summary>Receives the calls that a pending stop makes itself.</summary>
    public void OnCallOfStop(ObservedStop stop, HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        bool blocks = IsBlocking(call);
        stop.HasWaited |= blocks || call is ThreadCall.Sleep or ThreadCall.Resume;
        bool setsLimit = call == ThreadCall.ChangeTimer && CoreLibrary.StateOfTimer(subject!) is Task or CancellationTokenSource;
        stop.Pauses += call == ThreadCall.Sleep || setsLimit ? 1 : 0;
        if (!(blocks || setsLimit) || milliseconds <= 0 || stop.Owner.IsHost)
        {
            return;
        }

        stop.OnLimitedWait(milliseconds);
        if (milliseconds < MillisecondsMin)
        {
            return;
        }

        // A loop such as "while (!thread.Join(1000))" has not given up as long as it waits again.
        if (stop.Timeout?.Milliseconds == milliseconds)
        {
            stop.Timeout = null;
        }

        if (_waits.Count == WaitsMax)
        {
            _waits.RemoveAt(0);
        }

        _waits.Add((blocks ? self : subject!, stop, milliseconds, Now, ledger.Describe()));
    }

    /// <summary>Called when a stop has ended.</summary>
    public void OnEnd(ObservedStop stop)
    {
        if (MayHavePolledInVain(stop))
        {
            OnExpired(stop, milliseconds: 0, stack: null);
            stop.Timeout = stop.Timeout is { Work: not null } polled ? polled with { IsOfPolling = true, Step = null } : null;
        }

        if (stop.Timeout is { Work: { } awaited } timeout)
        {
            // The timer ends with the machine.
            _ = process.StartTimer(LateActions.Unwinding, () => timeout.HasWorkSurvived = awaited.IsAlive);
        }
        else if (stop is { HasTimedOut: true, Timeout: null, Owner.IsHost: false })
        {
            OnLimitReached(stop);
        }
    }

    // The deadline of a loop such as SpinWait.SpinUntil is not seen, but only that the stop has paused often and has left work.
    private bool MayHavePolledInVain(ObservedStop stop) =>
        stop is { Timeout: null, HasTimedOut: false, Owner.IsHost: false, Pauses: >= PausesOfPollingMin, Left: not [] }
        && Now - stop.Began >= TimeSpan.FromMilliseconds(MillisecondsMin) && !IsDisturbed;

    private void OnLimitReached(ObservedStop stop)
    {
        if (Caller.Unsimulated(() => stop.Left.FirstOrDefault(stop.Owner.HasCodeOf)) is not { } work)
        {
            return;
        }

        BlockedThreads blocked = BlockedThreads.Of(process, ledger.HasLines);
        stop.Timeout = Caller.Unsimulated(() =>
            new StopTimeout(StopOutcome.ReachedLimit, work, new WorkDescriptions(process, own, ledger).OfWaiting(stop, work, blocked)));
    }

    private static bool IsBlocking(ThreadCall call) =>
        call is ThreadCall.Join or ThreadCall.WaitOne or ThreadCall.WaitAny or ThreadCall.WaitAll or ThreadCall.WaitForPulse;

    // A delay that the stop simply awaits is a pause, not the time limit of another wait.
    private static bool IsTimeLimit(object timer) => Caller.Unsimulated(() =>
        CoreLibrary.StateOfTimer(timer) is not Task task || !task.GetType().Name.StartsWith("Delay", StringComparison.Ordinal)
        || Delays.IsInWhenAny(task));

    private int IndexOf(object? waiter) => _waits.FindIndex(wait => wait.Waiter == waiter);

    private void OnExpired(ObservedStop stop, int milliseconds, StackTrace? stack)
    {
        if (stop.HasShortLimit)
        {
            return;
        }

        BlockedThreads blocked = BlockedThreads.Of(process, ledger.HasLines);
        stop.Timeout = Caller.Unsimulated(() =>
        {
            var text = new WorkDescriptions(process, own, ledger);
            if (!new WorkBlame(own, ledger, stop).TryFindAwaited(blocked, out StartedWork? work))
            {
                stop.IsHeldByTest = true;
                return null;
            }

            return new StopTimeout(StopOutcome.GaveUp, work, work is null ? null : text.OfWaiting(stop, work, blocked))
            {
                Step = new StopStep(Now, $"a wait of {stop.Call.Method} times out", text.PlaceIn(stack)),
                Milliseconds = milliseconds,
            };
        });
    }
}
