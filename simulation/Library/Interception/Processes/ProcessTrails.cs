// The scheduler passes a trail from each step to the steps and events that it queues. Some of those belong to other processes, so a trail
// travels with its owner.

using SimGraph.Posix.Causes;
using SimGraph.Posix.Faults;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Exceptions;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Follows the faults of a run through the work of one simulated process, to its exceptions.</summary>
internal sealed class ProcessTrails : WorkTrails
{
    private readonly Incarnation _process;
    private (long Turn, ConnectionCauses? Connection) _request;

    public ProcessTrails(Incarnation process, ProgramCauses causes)
        : base(causes)
    {
        (_process, Causes, causes.Results) = (process, causes, this);
        Exceptions = new(Origins, static type => CallSites.IsOwn(type) && CodeOwners.IsOfUser(type.Assembly));
    }

    public ProgramCauses Causes { get; }

    public ExceptionCauses Exceptions { get; }

    /// <summary>The connection on which the running step has sent a request; null if it has sent none.</summary>
    public ConnectionCauses? Request => _request.Turn == _process.World.Scheduler.Turn ? _request.Connection : null;

    public override Trail Current
    {
        get => _process.World.Scheduler.Trail is Carried carried && carried.Owner == this ? carried.Trail : Trail.Empty;
        set => (_process.World.RunningProcess == _process ? _process.World.Scheduler : null)?.Trail = new Carried(this, value);
    }

    /// <summary>Is told of each continuation that the running work is about to run or queue.</summary>
    public static void NoteResuming(object continuation)
    {
        if (InterceptedRun.Current.World.Scheduler.Trail is Carried { Trail.Fault.Peer: not null } carried
            && InterceptedRun.Really(() => TaskInternals.TaskResumedBy(continuation)) is { } method
            && InterceptedRun.Really(() => TaskInternals.IsOfMethod(method)))
        {
            carried.Owner.OnResume(method);
        }
    }

    public override void OnRequest(ConnectionCauses connection)
    {
        _request = (_process.World.Scheduler.Turn, connection);
        base.OnRequest(connection);
    }

    public override void OnLoopback(bool hasSent) =>
        (_process.World.Interceptor as InterceptedRun)?.Accesses?.Races?.Report(hasSent ? MemoryEvent.Signal : MemoryEvent.Await, this);

    /// <summary>Returns the fault or the stop that explains an exception, or null.</summary>
    public FaultMark? CauseOf(Exception exception)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        if (ProgrammingErrors.HasFailedCheck(exception))
        {
            return null;
        }

        // The inside of a store is opaque, and it may refuse calls after an error of its disk. The calls of an IPlatform have no trail.
        return Exceptions.Of(exception) ?? (Exceptions.IsMistake(exception) ? null
            : Causes.LocalError is { } error && error.IsOf("disk.") ? error.Since(Causes.Now - FaultMark.Lifetime)
            : Misuse.Flatten(exception).Any(static one => one is NetworkException or DiskException)
                ? Causes.Run.Latest?.Since(Causes.Now - FaultMark.Lifetime) : null);
    }

    protected override T Unsimulated<T>(Func<T> call) => InterceptedRun.Really(call);

    [Detour("System.Exception", ".ctor", IsExact = true)]
    private static void Create(Exception exception)
    {
        if (InterceptedRun.Current is { Causes.Latest: not null, World.RunningProcess.IsAlive: true } run)
        {
            run.Process.Trails.OnCreated(exception);
        }
    }

    private sealed record Carried(ProcessTrails Owner, Trail Trail);
}
