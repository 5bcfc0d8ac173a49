using SimGraph.Posix.Faults;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix;

/// <summary>One execution of a .NET or native program on a machine, from start to exit or crash, as its sockets and files see it.</summary>
/// <param name="machine">A booted machine. The program lives as long as the machine's current incarnation.</param>
/// <param name="platform">The platform of that machine.</param>
/// <param name="shared">The state of the run.</param>
internal abstract class MachineProgram(Machine machine, IPlatform platform, SharedKernel shared)
{
    public Machine Machine => machine;

    public IPlatform Platform => platform;

    public SharedKernel Shared => shared;

    public Incarnation Incarnation { get; } = machine.Process!;

    public bool IsAlive => Incarnation.IsAlive;

    /// <summary>Owns the tasks that the kernel runs for the program.</summary>
    public TaskScope Kernel { get; } = new(platform.Tasks, "kernel");

    public FileOverlay Files => field ??= new FileOverlay(this);

    public ListeningPorts Ports { get; } = new();

    /// <summary>Bound Unix sockets, by inode or abstract name.</summary>
    public Dictionary<object, UnixSocket> UnixSockets { get; } = [];

    /// <summary>Called with the server and its port for each connection that the program opens.</summary>
    public Func<Machine, int, IConnectionTap>? CreateTap { get; set; }

    public TlsRecords Tls { get; } = new(machine);

    public bool HasListened => Causes.HasListened;

    /// <summary>Whether the program is expected to run until it is told to stop.</summary>
    public virtual bool IsServer => HasListened;

    public ProgramCauses Causes { get; } = shared.Causes.Of(machine);

    /// <summary>Explains in the trace why a call for the network fails.</summary>
    public void Explain(string reason)
    {
        if (machine.World.Trace.IsRecording)
        {
            machine.World.Trace.Note(machine, "network", reason);
        }
    }

    /// <summary>Called on the thread that listens.</summary>
    public virtual void OnListen() => Causes.HasListened = true;

    /// <summary>Wakes the threads whose wait conditions now hold.</summary>
    public abstract void CheckWaits();

    /// <summary>Reports new readiness, for the event port of .NET.</summary>
    public virtual void OnEvents(HostedSocket socket, SocketEvents events)
    {
    }
}
