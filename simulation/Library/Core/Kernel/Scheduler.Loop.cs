using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <content>The loop that takes the next step or event, and runs it.</content>
internal sealed partial class Scheduler
{
    /// <summary>The abort token is checked once every 1,024 turns.</summary>
    private const int AbortMask = 1023;

    /// <summary>Runs <see cref="AtEndOfStep"/>. A step also ends where it blocks.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal void RunEndOfStep()
    {
        if (AtEndOfStep is { } action)
        {
            AtEndOfStep = null;
            action();
            SchedulePoolWork();
        }
    }

    /// <summary>
    /// Lets the only task of a world begin its next step without the cost of yielding. Returns false if it has to yield, because the run
    /// stops or breaks here.
    /// </summary>
    internal bool TryBeginStep()
    {
        WorldOptions options = _world.Options;
        if (_halted || Steps == options.BreakAtStep || Steps >= Math.Min(options.StepsMax, options.StopAtStep))
        {
            return false;
        }

        CountStep(Current!);
        return true;
    }

    /// <summary>Runs until halted, until nothing is left to do, or up to a limit.</summary>
    internal SchedulerEnd Run(long stepsMax, long ticksMax)
    {
        CancellationToken abort = _world.Options.Abort;
        int turns = 0;
        try
        {
            // A new thread gets here when a step has blocked.
            Invariants?.Check();
            while (!_halted)
            {
                if ((++turns & AbortMask) == 0 && abort.IsCancellationRequested)
                {
                    return SchedulerEnd.Aborted;
                }

                if (HasReady || (BeforeIdle?.Invoke() is true && HasReady))
                {
                    if (Steps >= stepsMax)
                    {
                        return SchedulerEnd.StepLimit;
                    }

                    RunBusy();
                }
                else if (_events.Count == 0)
                {
                    return SchedulerEnd.Idle;
                }
                else if (_events.NextDue > ticksMax)
                {
                    return SchedulerEnd.TimeLimit;
                }
                else
                {
                    // A timer that is due at once lets no time pass, so a loop over such timers is as busy as one that never waits.
                    _idleStep = _events.NextDue > NowTicks ? Steps : _idleStep;
                    FireNext();
                }
            }

            return SchedulerEnd.Halted;
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(null);
            Current = null;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void RunReady()
    {
        if (_first.Count > 0)
        {
            Step(_first.Dequeue());
            Interrupted = _first.Count > 0 ? Interrupted : null;
        }
        else if (_events.IsDue(NowTicks) && IsEventFirst())
        {
            FireNext();
        }
        else if (_picked is null)
        {
            Step(_ready.Take());
        }
        else
        {
            StepPicked(_picked);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void StepPicked(ReadyList list) => Step(list.Take(_world.Pick(_picks++, list)));

    // A timeout can fire during the work that would have prevented it: a real machine does not hold timers back until it is idle.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private bool IsEventFirst() => _world.Ask(_dueSite, _world.Harness.Index, _coincidences++, 2) == 1;

    private void Step(in ReadyItem item)
    {
        SimulatedTask task = item.Task;
        Incarnation incarnation = task.Incarnation;
        if (!incarnation.IsAlive)
        {
            return;
        }

        if (incarnation.Machine.IsPaused)
        {
            incarnation.Machine.Hold(in item);
            return;
        }

        if ((incarnation.IsStarving && incarnation.TryHold(in item, followsRead: false)) || Defers?.Invoke(item) == true)
        {
            return;
        }

        CountStep(task);
        Invariants?.NoteStep(in item);
        Current = task;
        (CurrentCause, Trail) = (item.Cause, Order is null ? item.Trail : Order.Begin(item.Trail));
        SynchronizationContext.SetSynchronizationContext(task);
        try
        {
            if (incarnation.IsNative)
            {
                CallWithoutInterception(in item);
            }
            else
            {
                item.Callback(item.State);
            }
        }
#pragma warning disable CA1031 // Nothing may escape from a step: the world decides what the exception means.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _world.ReportStepFailure(task, exception);
        }

        SchedulePoolWork();
        RunEndOfStep();
        if (_result.Ignored is { } ignored)
        {
            _world.ReportNotAwaited(task, $"{ignored.Call} {ignored.Target}");
        }

        Current = null;
        AfterTurn?.Invoke();
        Invariants?.Check();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void CallWithoutInterception(in ReadyItem item)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        item.Callback(item.State);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void CountStep(SimulatedTask task)
    {
        Steps++;
        task.CountStep(NowTicks);
        Fold(task.ScheduleKey + (ulong)NowTicks);
        if ((Steps & TraceRecorder.CheckpointMask) == 0)
        {
            _world.Trace.AddCheckpoint(Steps, Hash);
        }
    }

    // Ordinary code may await in a loop that never waits, until a message or a timer ends it. So a long series of steps takes time,
    // and more for the threads that it starts or wakes.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void RunBusy()
    {
        const long FreeSteps = 10_000, TicksOfStep = TimeSpan.TicksPerMicrosecond;
        (long work, _timedWork) = (1 + _world.ThreadWork - _timedWork, _world.ThreadWork);
        if (Steps - _idleStep > FreeSteps && _world.IsIntercepted)
        {
            Elapse(work * TicksOfStep);
            if (_events.Count > 0 && _events.NextDue <= NowTicks)
            {
                FireNext();
                return;
            }
        }

        RunReady();
    }

    private void FireNext()
    {
        BeforeEvent?.Invoke(_events.NextDue);
        NowTicks = Math.Max(NowTicks, _events.NextDue);
        ScheduledEvent next = _firing = _events.Take();
        EventsFired++;
        (CurrentCause, Trail) = (next.Cause, Order is null ? next.Trail : Order.Begin(next.Trail));
        SynchronizationContext.SetSynchronizationContext(_world.EventContext);
        try
        {
            next.Fire();
        }
#pragma warning disable CA1031 // A failing event is a failure of the harness, reported as such.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            _world.ReportHarnessFailure(exception);
        }

        SchedulePoolWork();
        _firing = null;
        AfterTurn?.Invoke();
        Invariants?.Check();
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SchedulePoolWork()
    {
        if (HasPoolWork)
        {
            HasPoolWork = false;
            _world.Pool!.Settle();
        }
    }
}
