using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Lets the threads of a run wait in virtual time.</summary>
internal sealed class ThreadWaits(InterceptedRun run)
{
    public const string BusyLoop = "another thread, in a busy loop";

    private const int PauseDoublingsMax = 10;

    // A yield takes 1 µs more after this many, and one that switches threads counts as many. The simulation of a loop that yields until
    // a distant event thus costs about the square root of that time.
    private const int YieldsPerMicrosecond = 10_000, YieldsOfSwitch = 1000;

    private static readonly Func<bool> Never = static () => false;

    private readonly List<(RunThread Thread, Func<bool> IsWoken)> _polled = [];

    public LockWaiters Locks { get; } = new(run);

    public PulseWaiters Pulses { get; } = new(run);

    public HandleWaiters Handles { get; } = new(run);

    /// <summary>Whether the calling thread may let others run at a call that does not ask to wait.</summary>
    public bool CanPause =>
        Scheduler.Invariants is not { IsChecking: true } && !StaticFields.IsInSharedInitializer && !run.World.IsUnwinding;

    private Baton Baton => run.Baton;

    private Scheduler Scheduler => run.World.Scheduler;

    /// <summary>Blocks the calling thread until an attempt succeeds. Returns false if the time is over first.</summary>
    /// <param name="subject">What it waits for, such as "a lock".</param>
    /// <param name="timeout">Negative for none.</param>
    /// <param name="attempt">Runs on the calling thread: at first, and whenever it has been woken.</param>
    /// <param name="isWoken">
    /// Is asked after each step and event, on any thread. Without it, only <see cref="Wake"/> wakes the thread.
    /// </param>
    /// <param name="isInterruptible">Whether <c>Thread.Interrupt</c> ends the wait.</param>
    public bool Wait(string subject, TimeSpan timeout, Func<bool> attempt, Func<bool>? isWoken = null, bool isInterruptible = true)
    {
        RunThread self = Baton.EnsureSelf();
        Check(isInterruptible);
        bool isDone = attempt(), hasExpired = timeout == TimeSpan.Zero;
        if (isDone || hasExpired)
        {
            return End(isDone);
        }

        Scheduler.Invariants?.ThrowIfChecking();
        Incarnation process = run.Process.Incarnation;

        // The other threads are work of a task, which has an entry only while it is blocked.
        LedgerEntry? entry = self.Kind == RunThreadKind.Started ? null
            : Enter(self, self.IsMain ? "main" : self.IsOfPool ? LedgerEntry.OfPool : "of a long-running task");
        using SimulatedTimer? timer = timeout < TimeSpan.Zero ? null
            : new(process, _ => Expire(), state: null) { IsHousekeeping = static () => true };
        timer?.Change(timeout, Timeout.InfiniteTimeSpan);
        (self.WaitsFor, self.IsInterruptible, self.BusyWait) = (subject, isInterruptible, default);
        TimeSpan since = run.World.Now;
        try
        {
            while (!isDone && !hasExpired)
            {
                Park(self, process, isWoken, takesTrail: subject != LockWaiters.Subject && attempt != Never);

                // An interrupt that has come after the end of the wait is for the next one.
                Check(self.IsWokenByInterrupt);
                isDone = attempt();
                Check(isInterruptible && !isDone && !hasExpired);
            }

            if (!isDone && attempt != Never)
            {
                run.Process.Trails.OnWaitExpired(since);
            }

            return End(isDone);
        }
        finally
        {
            (self.WaitsFor, self.IsInterruptible, self.IsWokenByInterrupt) = (null, false, false);
            if (entry is not null)
            {
                process.Ledger.Remove(entry);
            }
        }

        bool End(bool hasSucceeded)
        {
            (hasSucceeded && subject != LockWaiters.Subject ? run.Accesses?.Races : null)?.AwaitSignals();
            return hasSucceeded;
        }

        void Expire()
        {
            hasExpired = true;
            Wake(self);
        }
    }

    public void Sleep(TimeSpan time)
    {
        Wait("the end of a sleep", time, Never);
        run.Process.Trails.Current = run.Process.Trails.Current with { HasSlept = true };
    }

    /// <summary>Lets others run during a busy wait. The pauses grow from 1 µs to 1 ms, so that time passes.</summary>
    public void Pause()
    {
        if (!TryYieldToPreempted())
        {
            (int pauses, long yields) = Baton.EnsureSelf().BusyWait;
            PauseFor(1 << Math.Min(pauses, PauseDoublingsMax));
            Baton.EnsureSelf().BusyWait = (pauses + 1, yields);
        }
    }

    /// <summary>Offers the processor to others. That takes about 1 µs, because the caller may be working rather than waiting.</summary>
    public void Yield()
    {
        (int pauses, long yields) = Baton.EnsureSelf().BusyWait;
        if (yields == 0 && run.World.PreemptsThreads && CanPause)
        {
            Baton.EnsureSelf().BusyWait = (pauses, 1);
            run.Stalls.YieldOnce();
            return;
        }

        if (TryYieldToPreempted())
        {
            return;
        }

        long microseconds = Math.Min(1 + (yields / YieldsPerMicrosecond), 1 << PauseDoublingsMax);
        long ticks = microseconds * TimeSpan.TicksPerMicrosecond;
        Poll();

        // The scheduler checks the limits of the run, so it gets a turn now and then.
        bool switches = !CanPause || Scheduler.HasReady || run.Stalls.HasAny || Scheduler.HasEventWithin(ticks)
            || yields % YieldsOfSwitch == YieldsOfSwitch - 1;
        if (switches)
        {
            PauseFor(microseconds);
        }
        else
        {
            Scheduler.Elapse(ticks);
        }

        Baton.EnsureSelf().BusyWait = (pauses, yields + 1 + (switches ? YieldsOfSwitch : 0));
    }

    public void Interrupt(RunThread thread)
    {
        // A wait whose condition already holds has ended before the interrupt.
        Poll();
        thread.Interrupt(run.Process.Incarnation);
        if (thread is { IsInterrupted: true, IsInterruptible: true, Waiter: not null })
        {
            thread.IsWokenByInterrupt = true;
            Wake(thread);
        }
    }

    /// <summary>Acts on a pending interrupt, as every call that may wait does first.</summary>
    public void ThrowIfInterrupted()
    {
        if (Baton.EnsureSelf().TakeInterrupt())
        {
            throw new ThreadInterruptedException();
        }
    }

    /// <summary>Parks the calling thread until it is woken, or the condition holds. It waits for nothing, so no ledger has it.</summary>
    public void Suspend(Func<bool> isOver)
    {
        RunThread self = Baton.EnsureSelf();
        Park(self, run.Process.Incarnation, isOver, takesTrail: false);
        Check(isInterruptible: false);
    }

    /// <summary>Stops the calling thread for the rest of the run. It never returns, but a caller may <c>throw</c> its result.</summary>
    [System.Diagnostics.CodeAnalysis.DoesNotReturn]
    public Exception WaitForever()
    {
        Wait("the end of the run", Timeout.InfiniteTimeSpan, Never, isInterruptible: false);
        throw new RunEndedException();
    }

    /// <summary>Blocks until an operation of the simulator has ended.</summary>
    public T Await<T>(string subject, ValueTask<T> operation)
    {
        if (!operation.IsCompleted)
        {
            (Task<T> task, RunThread self) = (operation.AsTask(), Baton.EnsureSelf());
            task.ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(() => Wake(self));
            Wait(subject, Timeout.InfiniteTimeSpan, () => task.IsCompleted, isInterruptible: false);
            operation = new(task);
        }

#pragma warning disable VSTHRD002 // It has ended.
        return operation.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
    }

    public void Wake(RunThread thread)
    {
        if (thread.Waiter is { } task)
        {
            thread.Waiter = null;
            (task.HasEnded ? task.Incarnation.EnsureTimerTask() : task).Post(Baton.Resume, thread);
        }
    }

    /// <summary>Wakes the threads whose conditions hold.</summary>
    public void Poll()
    {
        if (run.World.IsUnwinding)
        {
            return;
        }

        Handles.Poll();
        Locks.Poll();
        for (int i = 0; i < _polled.Count; i++)
        {
            (RunThread thread, Func<bool> isWoken) = _polled[i];
            if (thread.Waiter is not { Incarnation.IsAlive: true } || isWoken())
            {
                _polled.RemoveAt(i--);
                Wake(thread);
            }
        }
    }

    /// <summary>Enters a thread into the ledger of the running process, with the line at which it waits whenever that is shown.</summary>
    public LedgerEntry Enter(RunThread thread, string name, Delegate? body = null)
    {
        LedgerEntry entry = run.Process.Incarnation.Ledger.Add(LedgerKind.Thread, name);
        entry.DescribeState = () => $", which {Describe(thread)}";
        entry.FindThread = () => (
            [
                .. thread.WaitsFor is null ? [] : Baton.Ask(thread, CallSites.OwnMethods),
                .. CallSites.IsOwn(body?.Method.DeclaringType) ? [body!.Method] : Array.Empty<MethodBase>(),
            ],
            [thread.Thread, body?.Target]);
        run.Process.Incarnation.Watch?.Note(body?.Method, thread, () => !thread.HasEnded);
        return entry;
    }

    /// <summary>Returns a text such as "waits for a lock at Store.cs:12".</summary>
    public string Describe(RunThread thread) => thread.WaitsFor is not { } subject || thread.HasEnded ? "can run"
        : $"waits for {subject}{(Baton.Ask(thread, static () => OutsideCall.Find().Place) is { } place ? $" at {place}" : string.Empty)}";

    private void Check(bool isInterruptible)
    {
        if (run.World.IsUnwinding)
        {
            throw new RunEndedException();
        }

        if (isInterruptible)
        {
            ThrowIfInterrupted();
        }
    }

    private bool TryYieldToPreempted() => run.World.PreemptsThreads && !run.World.IsUnwinding && run.Stalls.TryYield();

    // The program has not chosen this wait, so it is no pause between the attempts of a retry.
    private void PauseFor(long microseconds)
    {
        StandingRules? rules = run.Process.Incarnation.Rules;
        CallSeries? series = rules?.CallBegins();
        Wait(BusyLoop, TimeSpan.FromMicroseconds(microseconds), Never, isInterruptible: false);
        rules?.Continue(series);
    }

    // A thread that waits for a result learns from its waker how that work has ended.
    private void Park(RunThread self, Incarnation process, Func<bool>? isWoken, bool takesTrail)
    {
        (SimulatedTask? current, object? trail) = (Scheduler.Current, Scheduler.Trail);
        Scheduler.RunEndOfStep();
        (self.Waiter, self.Process) = (current ?? process.EnsureTimerTask(), process);
        if (isWoken is not null)
        {
            _polled.Add((self, isWoken));
        }

        Scheduler.AfterTurn ??= Poll;
        Poll();
        Scheduler.Current = null;
        Action? resume = run.Accesses?.Races?.Leave(waits: self.WaitsFor is not null);
        Baton.Park();
        resume?.Invoke();
        (Scheduler.Current, self.Process) = (current, null);
        if (!takesTrail || run.ProcessOf(process).Trails.Current is { HasFailed: false, Answer: null })
        {
            Scheduler.Trail = trail;
        }

        if (isWoken is not null)
        {
            _polled.RemoveAll(one => one.Thread == self);
        }
    }
}
