// Invariants are checked between steps, outside every process, so a run with them makes the same choices as one without.
//
// A step also ends where its thread blocks or is preempted, perhaps in the middle of an update under a lock. No other thread can see that
// state. So a broken invariant does not count while a thread that has run since it last held is parked with a lock. A thread that has
// merely kept a lock from before excuses nothing, or one lock that is held for good would turn all checks off.

using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>The invariants of a scenario, which are checked after each step and event.</summary>
internal sealed class StepInvariants(World world)
{
    private readonly List<Entry> _entries = [];

    // The turn in which each thread that is parked with a lock has last run. That of a crashed process stays.
    private readonly List<(object Thread, long Turn, Incarnation? Process)> _lockHolders = [];
    private (long Turn, SimulatedTask Task, object? Continuation) _step;
    private bool _hasWaited;

    public bool IsChecking { get; private set; }

    public void Add(string name, Func<bool> holds)
    {
        world.CountPromise(name, isChecked: false);
        _entries.Add(new Entry(name, holds));
    }

    public void NoteStep(in ReadyItem item) => _step = (world.Scheduler.Turn, item.Task, item.State);

    public void NoteParkedWithLock(object thread, Incarnation? process) => _lockHolders.Add((thread, world.Scheduler.Turn, process));

    public void NoteResumed(object thread) => _lockHolders.RemoveAll(holder => holder.Thread == thread);

    /// <summary>Ends a check that is about to wait, as for the lock of a parked thread. The next step repeats it.</summary>
    public void ThrowIfChecking()
    {
        if (IsChecking)
        {
            _hasWaited = true;
            throw new InvalidOperationException("an invariant cannot wait");
        }
    }

    /// <param name="isLast">Whether the scenario has just returned. It may then have disposed what an invariant reads.</param>
    public void Check(bool isLast = false)
    {
        if (world.Violation is not null || world.IsUnwinding || !world.Harness.IsOn)
        {
            return;
        }

        (SynchronizationContext? context, Incarnation? process) = (SynchronizationContext.Current, world.RunningProcess);
        SynchronizationContext.SetSynchronizationContext(world.EventContext);
        for (int i = 0; i < _entries.Count && world.Violation is null; i++)
        {
            if (!_entries[i].IsReported)
            {
                Check(_entries[i], process, isLast);
            }
        }

        SynchronizationContext.SetSynchronizationContext(context);
    }

    /// <summary>Reports an update that a crash has interrupted, and that the next process has not repaired by the end of the run.</summary>
    public void Conclude()
    {
        foreach (Entry entry in _entries.Where(static one => one is { IsBroken: true, IsReported: false }))
        {
            Incarnation?[] holders = [.. _lockHolders.Where(one => one.Turn > entry.HeldTurn).Select(static one => one.Process)];
            if (holders is [{ } crashed, ..] && Array.TrueForAll(holders, static one => one?.Machine.Boots > one?.Number))
            {
                string statement = $"the invariant \"{entry.Name}\" has not held since {crashed.Machine.Name} crashed under a lock";
                world.FailUnlessAccepted(new Violation(ViolationClass.Safety, NameOf(entry), statement));
            }
        }
    }

    private static string NameOf(Entry entry)
    {
        char[] separators = [' ', .. entry.Name.Where(static letter => !char.IsLetterOrDigit(letter))];
        return $"invariant.{string.Join('-', entry.Name.Split(separators, StringSplitOptions.RemoveEmptyEntries))}";
    }

    private void Check(Entry entry, Incarnation? process, bool isLast)
    {
        (uint, int) work = world.Scheduler.QueuedWork;
        (bool holds, Exception? failure) = Evaluate(entry);
        if (isLast && failure is ObjectDisposedException)
        {
            return;
        }

        entry.IsBroken = !holds && !_hasWaited;
        if (world.Scheduler.QueuedWork != work)
        {
            world.Fail(
                ViolationClass.Harness, "harness.invariant-acts",
                $"the invariant \"{entry.Name}\" has started a task, a timer or a call. It may only read memory, or Machine.Disk.Peek");
        }
        else if (holds && !_hasWaited)
        {
            if (entry.HeldTurn < 0)
            {
                world.CountPromise(entry.Name);
            }

            entry.HeldTurn = world.Scheduler.Turn;
        }
        else if (!_hasWaited && !(_lockHolders is [.., var latest] && latest.Turn > entry.HeldTurn))
        {
            entry.IsReported = true;
            Report(entry, failure, process);
        }
    }

    private (bool Holds, Exception? Failure) Evaluate(Entry entry)
    {
        (IsChecking, _hasWaited) = (true, false);
        try
        {
            return (entry.Holds(), null);
        }
#pragma warning disable CA1031 // Any exception is a failed assertion, whichever test framework throws it.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return (false, exception);
        }
        finally
        {
            IsChecking = false;
        }
    }

    private void Report(Entry entry, Exception? failure, Incarnation? process)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        string cause = _step.Turn == world.Scheduler.Turn ? DescribeStep()
            : process is null ? "a timed event" : $"a timer of {process.Machine.Name}";
        string statement = $"the invariant \"{entry.Name}\" does not hold after {cause}";
        var violation = new Violation(ViolationClass.Safety, NameOf(entry), failure is null ? statement : $"{statement}: {failure}");
        world.FailUnlessAccepted(failure is null ? violation : violation.WithException(failure));
    }

    private string DescribeStep()
    {
        WaitingMethod? method = TaskInternals.TaskResumedBy(_step.Continuation) is { IsCompleted: false } resumed
            ? WaitingMethod.Of(resumed, _step.Task) : null;
        string step = $"a step of task {_step.Task.Path} on {_step.Task.Incarnation.Machine.Name}";
        return method is null ? step : $"{step} ({method})";
    }

    private sealed record Entry(string Name, Func<bool> Holds)
    {
        /// <summary>The latest turn after which it has held; negative if there is none.</summary>
        public long HeldTurn { get; set; } = -1;

        /// <summary>Whether it was broken at its latest check, perhaps by a half-done update.</summary>
        public bool IsBroken { get; set; }

        /// <summary>Keeps an accepted violation from being reported again at every later step.</summary>
        public bool IsReported { get; set; }
    }
}
