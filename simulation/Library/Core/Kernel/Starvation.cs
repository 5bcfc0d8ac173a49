using System.Globalization;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <summary>Holds back some continuations of a process until it fires. It counts as a fault only once it has held one.</summary>
internal sealed class Starvation(Incarnation process, StarvedWork work) : ScheduledEvent
{
    /// <summary>Identifies the event in a trace.</summary>
    public const string Phrase = " gets no processor for ";

    private readonly List<ReadyItem> _held = [];
    private readonly Dictionary<SimulatedTask, CancellationTokenRegistration> _stops = [];
    private long _endTicks = long.MaxValue;
    private bool _hasHeld;
    private bool _isOmitted;

    private Scheduler Scheduler => process.World.Scheduler;

    public static bool Is(TraceRecord fault) => fault.Text?.Contains(Phrase, StringComparison.Ordinal) is true;

    /// <summary>Sets the end, unless it is earlier already.</summary>
    public void EndWithin(TimeSpan time)
    {
        if (time.Ticks < _endTicks - Scheduler.NowTicks)
        {
            _endTicks = Scheduler.NowTicks + time.Ticks;
            Scheduler.Cancel(this);
            Scheduler.Schedule(this, time.Ticks);
        }
    }

    /// <summary>A task that is asked to stop is never held, because the timeout of that stop cannot allow for it.</summary>
    public bool TryHold(in ReadyItem item, bool followsRead)
    {
        SimulatedTask task = item.Task;
        if (task.Stopping.IsCancellationRequested || !work.Takes(task, item.State, followsRead))
        {
            return false;
        }

        bool strikes = !_hasHeld && _endTicks != long.MaxValue;
        _isOmitted |= strikes && process.World.OmitsEffects;
        if (_isOmitted)
        {
            return false;
        }

        _held.Add(item);
        NoteDisturbance(_endTicks == long.MaxValue ? 0 : _endTicks - Scheduler.NowTicks);
        if (!_stops.ContainsKey(task))
        {
            _stops.Add(task, task.Stopping.UnsafeRegister(stopped => Release((SimulatedTask)stopped!), task));
        }

        if (strikes)
        {
            _hasHeld = true;
            Report(item.Cause);
        }

        return true;
    }

    public void End()
    {
        Scheduler.Cancel(this);
        process.Forget(this);
        if (_stops.Count > 0)
        {
            NoteDisturbance(0);
        }

        foreach (ReadyItem item in _held)
        {
            _stops[item.Task].Unregister();
            Scheduler.Requeue(in item);
        }

        _held.Clear();
    }

    protected internal override void Fire() => End();

    private void NoteDisturbance(long ticks) =>
        process.Disturbances.Note(work.HoldsOnlyReads ? Disturbance.OfBackground : Disturbance.OfProcess, ticks);

    private void Release(SimulatedTask task)
    {
        _held.FindAll(item => item.Task == task).ForEach(item => Scheduler.Requeue(in item));
        _held.RemoveAll(item => item.Task == task);
    }

    private void Report(long cause)
    {
        World world = process.World;
        var time = new TimeSpan(_endTicks - Scheduler.NowTicks);
        Scheduler.CurrentCause = cause;
        world.CountFault(work.Counter);
        world.Trace.Emit(
            TraceKind.Fault, process.Machine, 0, time.Ticks,
            world.Trace.IsRecording
                ? string.Create(CultureInfo.InvariantCulture, $"{work} of {process.Machine.Name}{Phrase}{time.TotalSeconds:0.####} s")
                : null);
    }
}
