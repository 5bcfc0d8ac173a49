using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops;

/// <summary>One component that is started, used and stopped.</summary>
internal abstract class StopComponent
{
    /// <summary>The number of tasks that use the component concurrently.</summary>
    public virtual int Operators => 0;

    /// <summary>The component's current activity, for <see cref="StopSubject.States"/>.</summary>
    public virtual string State => "running";

    /// <summary>The task with which the component reports its end and a fatal error, if it has one.</summary>
    public virtual Task Completion => Task.CompletedTask;

    /// <summary>The user's object. A static field that refers to it does not make its work that of the process.</summary>
    public virtual object? Instance => null;

    /// <summary>The name of its stop in reports.</summary>
    public virtual string StopName => "a stop";

    /// <summary>The name of the task that starts it, in reports.</summary>
    public virtual string StartName => "start";

    /// <summary>Says which of its methods has thrown because of the fault; null if none has. Then only its work must end.</summary>
    public virtual string? Failure => null;

    /// <summary>True if its start or its stop has thrown, so that its tasks may live until <see cref="CloseAsync"/> has returned.</summary>
    public virtual bool IsStopIncomplete => false;

    /// <summary>False if its stop is synchronous, so that it can only signal the work to end.</summary>
    public virtual bool CanStopWait => true;

    /// <summary>Completes when the component may be called.</summary>
    public virtual Task WaitUntilUsableAsync() => Task.CompletedTask;

    /// <summary>Starts the component. A strict one is started again after the stop, and must refuse.</summary>
    public abstract Task StartAsync(CancellationToken cancellationToken);

    /// <summary>Performs one operation. It either returns or throws an exception that <see cref="IsAnswer"/> accepts.</summary>
    public virtual Task OperateAsync(int user) => Task.CompletedTask;

    /// <summary>Brings the running component into a state that a random moment seldom meets. The plan's moment counts from then.</summary>
    public virtual Task ReachStateAsync() => Task.CompletedTask;

    /// <summary>Lets the time between the fault and the stop pass.</summary>
    public virtual Task WaitForStopAsync(IPlatform platform, TimeSpan time) => StopLab.DelayAsync(platform, time);

    /// <summary>Work that a host does before the stop, which does not count towards the stop's bound.</summary>
    public virtual Task BeforeStopAsync() => Task.CompletedTask;

    /// <summary>Stops the component in one of its supported ways, each of which must suffice alone.</summary>
    public abstract Task StopAsync(int way);

    /// <summary>
    /// Whether a call may end with this exception during normal operation, during a stop, or because of the injected fault.
    /// </summary>
    public abstract bool IsAnswer(Exception exception);

    /// <summary>Whether the exception means that the component is stopped and the call had no effect.</summary>
    public abstract bool IsRefusal(Exception exception);

    /// <summary>Whether a live resource belongs to the component and must end with it. The others belong to the test.</summary>
    public virtual bool Owns(LedgerEntry entry) => true;

    /// <summary>Checks what the ledger does not show, at the moment when a stop returns.</summary>
    public virtual void CheckStopped()
    {
    }

    /// <summary>Checks after the stop that the component's data is intact. Leaves nothing open.</summary>
    public virtual Task AuditAsync(IPlatform platform) => Task.CompletedTask;

    /// <summary>Stops the supporting parts that the test created for the component.</summary>
    public virtual Task CloseAsync() => Task.CompletedTask;

    /// <summary>Whether the exception is a disk failure or wraps one.</summary>
    protected static bool IsDiskFailure(Exception exception) => exception is DiskException || exception.InnerException is DiskException;
}
