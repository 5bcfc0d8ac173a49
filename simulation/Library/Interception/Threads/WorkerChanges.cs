// All steps of a run would share one thread, which hides every bug that relies on that: a lock that is held across an await, or a value in
// a thread-static field. So in half of the runs with preemptions, the loop of the scheduler moves to another thread after some steps. Each
// move is a preemption, which shrinking removes unless the failure needs it.
//
// A move costs as much as 30 steps. It may follow each of the first 16 steps of a machine, of its first 16 steps that end with a lock
// held, and of the first 16 that use a thread-static field of the user. Beyond those, a run has one move for every 256 steps.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Decides when another worker of the pool takes over.</summary>
internal sealed class WorkerChanges
{
    private const int FirstVisits = 16, StepsOfMove = 256;

    // These, and the hashes of thread-static fields, take the place of points in the code.
    private const long AnyStep = 1, StepWithLock = 2;

    private readonly InterceptedRun _run;
    private readonly ulong _salt;
    private readonly Dictionary<(long Point, int Machine), int> _visits = [];
    private SimulatedTask? _mover;
    private long _laterMoves;

    public WorkerChanges(InterceptedRun run, ulong salt)
    {
        (_run, _salt) = (run, salt);
        World.Scheduler.AfterTurn = EndTurn;
    }

    /// <summary>The hash of the thread-static field that the current step has used last.</summary>
    public long? UsedField { get; set; }

    private World World => _run.World;

    private void EndTurn()
    {
        (long? field, UsedField) = (UsedField, null);
        _run.Waits.Poll();
        if (SynchronizationContext.Current is not SimulatedTask { Incarnation: { IsAlive: true, Machine.IsStrict: false } process } task
            || task == _mover || World.Violation is not null || World.IsUnwinding
            || !Chooses(field ?? (_run.Baton.EnsureSelf().Locks.IsAnyHeld ? StepWithLock : AnyStep), process.Machine.Index))
        {
            return;
        }

        // The move is a step of its own, because a thread that parked here would keep the task of this step reachable.
        _run.Stalls.Record(process, "at an await, so another thread of the pool continues");
        _mover = _mover?.Incarnation == process ? _mover : process.CreateTask("pool", CancellationToken.None, belongsToProcess: true);
        _mover.Post(_ => Move(), state: null);
    }

    private void Move()
    {
        _run.Stalls.Resumptions++;
        _run.Baton.ChangeWorker();
    }

    private bool Chooses(long point, int machine)
    {
        // A move after every step would bring each second one back to the same thread.
        int visit = _visits[(point, machine)] = _visits.GetValueOrDefault((point, machine)) + 1;
        if ((visit > FirstVisits && _laterMoves >= World.Scheduler.Steps / StepsOfMove)
            || StableHash.Combine(StableHash.Combine(_salt, (ulong)point), (ulong)visit) % 2 == 0)
        {
            return false;
        }

        // A move that shrinking has removed still counts, so that the others keep their places.
        _laterMoves += visit > FirstVisits ? 1 : 0;
        return World.Ask(PreemptionSites.Of(point, machine, visit), machine, ordinal: 0, PreemptionSites.Bound) != 0;
    }
}
