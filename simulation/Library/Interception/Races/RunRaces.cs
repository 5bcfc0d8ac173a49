// Each step and each event is an actor of the race detector, which follows the one that has queued it. A thread that blocks keeps its
// actor. Order passes between machines too, through their messages, but only the accesses of one machine can race.

using System.Runtime.CompilerServices;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Races;

/// <summary>Finds the data races of a run. It only observes, so the run is the same without it.</summary>
internal sealed class RunRaces : IStepOrder
{
    private readonly InterceptedRun _run;
    private readonly RaceDetector _detector;
    private AddressOwners _owners = new();
    private Actor? _actor;

    public RunRaces(InterceptedRun run)
    {
        _run = run;
        _detector = new RaceDetector(static () => null, Unwatched, new CallPlans(KnownEffects.OfProcess))
        {
            Objects = run.Part<AddressTable<Shadow>>(),
            Found = Add,
        };
    }

    public List<RaceWarning> Found { get; } = [];

    public object? Fork(object? trail) => _actor is null ? trail : new Forked(trail, _actor.Publish());

    public object? Begin(object? kept)
    {
        End();
        _actor = _detector.Fork(parent: null, name: null);
        _actor.Acquire((kept as Forked)?.Known ?? default);
        return kept is Forked forked ? forked.Trail : kept;
    }

    /// <summary>Is called before a thread parks. Returns the action for its return.</summary>
    /// <param name="waits">False for a preemption, whose end orders nothing, and which may separate an address from its use.</param>
    public Action Leave(bool waits)
    {
        (Actor? actor, AddressOwners? owners) = (_actor, waits ? null : _owners);
        (_actor, _owners) = (null, waits ? _owners : new());
        return () =>
        {
            actor?.Acquire(waits && _actor is not null ? _actor.Publish() : default);
            End();
            (_actor, _owners) = (actor, owners ?? _owners);
        };
    }

    /// <summary>Notes that a thread ends, or sets a wait handle. Each later wait of any kind follows that.</summary>
    public void Signal()
    {
        Report(MemoryEvent.Signal, Thread.CurrentThread);
        Report(MemoryEvent.Signal, this);
    }

    public void AwaitSignals() => Report(MemoryEvent.Await, this);

    public void ForgetObjects() => _owners.Clear();

    public void Report(MemoryEvent kind, object? subject) => Answer(subject, ref Unsafe.NullRef<byte>(), 0, kind, site: null);

    public void Answer(object? subject, ref byte address, nint index, MemoryEvent kind, string? site, string? machine = null)
    {
        // A static constructor precedes every use of its type, so its accesses race with none. Only for the simulator does .NET lock a
        // table of all tasks.
        if (_actor is not { } actor || _run.World.IsUnwinding || (subject is not null && subject == TaskInternals.ActiveTasks())
            || (kind >= MemoryEvent.Read && (StaticFields.IsInSharedInitializer || _run.Baton.EnsureSelf().Constructor != 0)))
        {
            return;
        }

        using var real = new RealScope();
        if (machine is not null)
        {
            actor.Name = machine;
        }

        subject = kind == MemoryEvent.Signal && subject is WaitHandle ? this : subject;
        new ActorEvents(_detector, actor, _owners, _run.World.Scheduler).Answer(subject, ref address, index, kind, site);
    }

    // The pool orders the users of an array.
    [Detour("System.Buffers.SharedArrayPool`1", "Return")]
    private static void Return(object pool, object? array)
    {
        if (InterceptedRun.Current.Accesses?.Races is { } races && array is Array returned)
        {
            using var real = new RealScope();
            races._detector.Forget(returned);
        }
    }

    private object? Unwatched(Func<object?> call)
    {
        using IDisposable? paused = _run.World.Watchdog?.Pause();
        return KnownEffects.Use(call);
    }

    private void End()
    {
        if (_actor is { } ended)
        {
            (ended.UsesThreadLocals ? this : null)?.Report(MemoryEvent.Signal, Thread.CurrentThread);
            _detector.End(ended);
        }

        _owners.Clear();
    }

    private void Add(DetectedRace race)
    {
        if (race.First.Thread == race.Second.Thread && race.Second.Thread is var machine)
        {
            RaceWarning warning = race.ToWarning(static one => new RaceSide(one.Label, "a thread", one.Locks, one.Stack));
            Found.Add(warning with { Machine = machine, At = _run.World.Now });
        }
    }

    private sealed record Forked(object? Trail, VectorClock Known);
}
