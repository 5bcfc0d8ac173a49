// All steps of a run would share one thread, which hides every bug that relies on that: a lock that is held across an await, or a value in
// a thread-static field. So in half of the runs with preemptions, the loop of the scheduler moves to another thread after some steps. Each
// move is a preemption, which shrinking removes unless the failure needs it.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Decides when another worker of the pool takes over.</summary>
internal sealed class WorkerChanges
{
    // A move costs as much as many steps, so a run has the first few, and one more for each such number of steps.
    private const int FirstMoves = 8, StepsOfMove = 64;

    // These take the place of points in the code.
    private const long AfterStep = 1, BeforeWait = 2;

    private readonly InterceptedRun _run;
    private readonly ulong _salt;
    private readonly Dictionary<(long Point, int Machine), int> _visits = [];
    private SimulatedTask? _mover;
    private int _moves;

    public WorkerChanges(InterceptedRun run, ulong salt)
    {
        (_run, _salt) = (run, salt);
        World.Scheduler.AfterTurn = EndTurn;
    }

    private World World => _run.World;

    /// <summary>Decides whether a free worker takes a queued task before the calling thread, which waits for it, can run it.</summary>
    public bool Steals(Incarnation process) =>
        Chooses(process, BeforeWait, "before a wait for a task, so another thread of the pool runs that task");

    private void EndTurn()
    {
        _run.Waits.Poll();

        // The move is a step of its own, because a thread that parked here would keep the task of this step reachable.
        if (SynchronizationContext.Current is SimulatedTask { Incarnation: var process } task && task != _mover
            && Chooses(process, AfterStep, "after an await, so another thread of the pool continues"))
        {
            _mover = _mover?.Incarnation == process ? _mover : process.CreateTask("pool", CancellationToken.None, belongsToProcess: true);
            _mover.Post(_ => Move(), state: null);
        }
    }

    private void Move()
    {
        _run.Stalls.Resumptions++;
        _run.Baton.ChangeWorker();
    }

    private bool Chooses(Incarnation process, long point, string place)
    {
        if (process is not { IsAlive: true, Machine: { IsStrict: false, Index: var machine } } || World.Violation is not null
            || World.IsUnwinding || StaticFields.IsInSharedInitializer)
        {
            return false;
        }

        // A move after every step would bring each second one back to the same thread.
        int visit = _visits[(point, machine)] = _visits.GetValueOrDefault((point, machine)) + 1;
        if (_moves >= FirstMoves + (World.Scheduler.Steps / StepsOfMove) || StableHash.Mix(StableHash.Combine(_salt, (ulong)visit)) % 2 == 0)
        {
            return false;
        }

        // A move that shrinking has removed still counts, so that the others keep their places.
        _moves++;
        bool isChosen = World.Ask(PreemptionSites.Of(point, machine, visit), machine, ordinal: 0, PreemptionSites.Bound) != 0;
        if (isChosen)
        {
            _run.Stalls.Record(process, place);
        }

        return isChosen;
    }
}
