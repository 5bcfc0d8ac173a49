using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>One machine of a service, and its supervision state.</summary>
internal sealed class Replica(HostedService service, Machine machine)
{
    // The back-off of Docker: the delay doubles with each restart, unless the process has run for a while.
    private static readonly TimeSpan FirstRestartDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RestartDelayMax = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StableTime = TimeSpan.FromSeconds(10);

    private TimeSpan _restartDelay;
    private HostedProgram? _started;

    public HostedService Service => service;

    public Machine Machine => machine;

    /// <summary>Whether this is a second process on the disk of another replica.</summary>
    public bool IsCopy { get; init; }

    public required MachineVolumes Volumes { get; init; }

    /// <summary>Null unless the service is the server of a preset or an image.</summary>
    public RunningServer? Server { get; init; }

    /// <summary>Whether it is the server of a preset, or another native program that listens.</summary>
    public bool IsServer => Server is not null || Process is { HasListened: true } and not HostedProcess;

    /// <summary>The program that the next start runs.</summary>
    public HostedProgram Program { get; set; } = service.Program;

    /// <summary>True from a start until the program is stopped for good, or ends and is not to be restarted.</summary>
    public bool ShouldRun { get; set; }

    /// <summary>The faults that keep the machine off.</summary>
    public List<object> Holds { get; } = [];

    /// <summary>The latest process, which may have ended.</summary>
    public MachineProgram? Process { get; private set; }

    public TimeSpan StartedAt { get; private set; }

    /// <summary>How <see cref="Process"/> has exited; null while it runs, and if it was killed.</summary>
    public HostedExit? Exit { get; set; }

    /// <summary>The process whose exit code a script judges.</summary>
    public Incarnation? Awaited { get; set; }

    /// <summary>Whether the program has done its work, and has ended with the exit code 0.</summary>
    public bool HasCompleted { get; set; }

    public TimeSpan? FirstHealthyAt { get; set; }

    public bool HasBeenHealthy => FirstHealthyAt is not null;

    public int ExitsAfterHealing { get; set; }

    public bool HasEnded => !ShouldRun && !machine.IsOn;

    public void OnStart(MachineProgram process)
    {
        (process as NativeProgram)?.HasServedBefore = Process is { IsServer: true } && _started == Program;
        (Process, StartedAt, Exit, _started) = (process, machine.World.Now, null, Program);
    }

    public TimeSpan NextRestartDelay() => _restartDelay =
        _restartDelay == TimeSpan.Zero || machine.World.Now - StartedAt >= StableTime ? FirstRestartDelay
        : TimeSpan.FromTicks(Math.Min(2 * _restartDelay.Ticks, RestartDelayMax.Ticks));

    public void ResetRestartDelay() => _restartDelay = TimeSpan.Zero;
}
