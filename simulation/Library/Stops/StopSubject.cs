using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;

namespace SimGraph.Simulation.Stops;

/// <summary>A kind of component: the guarantees of its stop, and the environment that it needs.</summary>
internal abstract class StopSubject
{
    protected static readonly StopFault[] NetworkFaults =
    [
        StopFault.Partition, StopFault.Mute, StopFault.SilentPeers, StopFault.DeadPeers, StopFault.SlowLinks, StopFault.BadNetwork,
    ];

    protected static readonly StopFault[] PortFaults = [StopFault.TakenPorts, StopFault.FailedAccept];

    protected static readonly StopFault[] DiskFaults =
    [
        StopFault.SlowDisk, StopFault.HungDisk, StopFault.FailedFlush, StopFault.FailedWrite, StopFault.FullDisk, StopFault.FailedStart,
    ];

    /// <summary>The name in reports.</summary>
    public abstract string Name { get; }

    /// <summary>
    /// The time, on the component's own clock, within which a stop must return or throw a StopTimeoutException that lists the live tasks.
    /// </summary>
    public abstract TimeSpan Bound { get; }

    /// <summary>The time that a stop may take if there is no fault. A longer one has waited for a timeout.</summary>
    public virtual TimeSpan BoundWithoutFault => TimeSpan.FromSeconds(0.9);

    /// <summary>How long after a stop an interrupted call may take to complete.</summary>
    public virtual TimeSpan AnswerTimeout => TimeSpan.Zero;

    /// <summary>The faults that can be injected.</summary>
    public abstract IReadOnlyList<StopFault> Faults { get; }

    /// <summary>The states in which at least one stop must occur; otherwise the property proves nothing.</summary>
    public abstract IReadOnlyList<string> States { get; }

    /// <summary>The component's time scale, by which the moments of a plan are multiplied.</summary>
    public virtual double Pace => 1;

    public virtual string MachineName => "m";

    /// <summary>
    /// Whether the component keeps the strict promises: no wait lacks a token, nothing is left at the very moment at which a stop returns,
    /// a failed start leaves nothing, a further stop takes no time, and a start or a call after the stop is refused.
    /// </summary>
    public abstract bool IsStrict { get; }

    /// <summary>The options of its machine, and of its peers.</summary>
    public virtual MachineOptions MachineOptions { get; } = new();

    /// <summary>The virtual time that a whole run may take.</summary>
    public virtual TimeSpan TimeMax => TimeSpan.FromMinutes(30);

    /// <summary>Whether a failure of the disk explains a fatal error or a failed start of a strict component.</summary>
    public virtual bool IsCausedByDisk(Exception? exception) => false;

    /// <summary>Returns what several starts and stops leave in one process. Call it outside a run.</summary>
    public virtual Growth FindGrowth() => Growth.Unknown;

    /// <summary>Checks what a strict component has left on its disk.</summary>
    public virtual Task AuditDiskAsync(StopLab lab, IPlatform platform) => Task.CompletedTask;

    /// <summary>Called when the component's process has ended.</summary>
    public virtual Task EndAsync(StopLab lab) => Task.CompletedTask;

    /// <summary>Boots the peers that the component needs.</summary>
    public virtual Task PrepareAsync(StopLab lab) => Task.CompletedTask;

    /// <summary>Creates a component without starting it.</summary>
    public abstract StopComponent Create(StopLab lab, IPlatform platform);

    public override string ToString() => Name;
}
