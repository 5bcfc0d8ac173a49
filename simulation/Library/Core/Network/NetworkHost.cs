using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>A machine's network stack: its ports, its connection ends, and whether it is up.</summary>
internal sealed class NetworkHost(Machine machine)
{
    private const int EphemeralPortFirst = 32768;
    private const int EphemeralPortLast = 60999;
    private const int ListenersMax = 10_000;
    private readonly Dictionary<int, SimulatedListener> _listeners = [];
    private readonly List<SimulatedConnection> _ends = [];
    private readonly LinkedList<ConnectAttempt> _attempts = [];
    private readonly List<NetworkLink?> _links = [];
    private List<BytePipe> _held = [];
    private int _nextPort = EphemeralPortFirst;

    public Machine Machine => machine;

    /// <summary>False before the first boot, and from a power loss until the next boot. A host that is down does not respond.</summary>
    public bool IsUp { get; private set; }

    /// <summary>The number of power losses. Data sent before the latest one is not retransmitted.</summary>
    public int PowerLosses { get; private set; }

    /// <summary>True while every link to other machines is cut.</summary>
    public bool IsIsolated { get; set; }

    /// <summary>Whether a program outside of the simulation has taken a port.</summary>
    public Predicate<int>? IsTaken { get; set; }

    public NetworkLink LinkTo(NetworkHost other, SimulatedNetwork network)
    {
        int index = other.Machine.Index;
        while (_links.Count <= index)
        {
            _links.Add(null);
        }

        return _links[index] ??= network.AddLink(this, other);
    }

    public SimulatedListener? ListenerAt(int port) => _listeners.GetValueOrDefault(port);

    public SimulatedListener[] SnapshotListeners() => [.. _listeners.Values.OrderBy(static listener => listener.LocalAddress.Port)];

    /// <summary>Opens a port, which must be free.</summary>
    public void Open(SimulatedListener listener)
    {
        Invariant.Check(_listeners.Count < ListenersMax, "a machine has at most 10,000 listeners");
        _listeners.Add(listener.LocalAddress.Port, listener);
    }

    public void Close(SimulatedListener listener) => _listeners.Remove(listener.LocalAddress.Port);

    /// <summary>Returns an ephemeral port that has no listener.</summary>
    public int TakePort()
    {
        while (true)
        {
            int port = _nextPort;
            _nextPort = port == EphemeralPortLast ? EphemeralPortFirst : port + 1;
            if (!_listeners.ContainsKey(port))
            {
                return port;
            }
        }
    }

    public void Add(SimulatedConnection end)
    {
        end.HostIndex = _ends.Count;
        _ends.Add(end);
    }

    public void Remove(SimulatedConnection end)
    {
        Invariant.Check(_ends[end.HostIndex] == end, "a connection end's index is current");
        SimulatedConnection last = _ends[^1];
        _ends[end.HostIndex] = last;
        last.HostIndex = end.HostIndex;
        _ends.RemoveAt(_ends.Count - 1);
    }

    public void Add(ConnectAttempt attempt) => attempt.HostNode = _attempts.AddLast(attempt);

    public void Remove(ConnectAttempt attempt) => attempt.HostNode?.List?.Remove(attempt.HostNode);

    public SimulatedConnection[] SnapshotEnds() => [.. _ends];

    /// <summary>See <see cref="IKernelSocket.OnDisturbed"/>.</summary>
    public void Disturb() => _ends.ForEach(static end => end.Socket?.OnDisturbed());

    /// <summary>Remembers a pipe that cannot deliver because this machine is off.</summary>
    public void Hold(BytePipe pipe) => _held.Add(pipe);

    public void Start()
    {
        IsUp = true;
        (List<BytePipe> held, _held) = (_held, []);
        foreach (BytePipe pipe in held)
        {
            pipe.Resume();
        }
    }

    /// <summary>
    /// Closes all network resources of the process. After a power loss peers are not notified; otherwise the kernel closes the connections.
    /// </summary>
    public void End(bool powerLost)
    {
        if (powerLost)
        {
            IsUp = false;
            PowerLosses++;
        }

        foreach (ConnectAttempt attempt in _attempts.ToArray())
        {
            attempt.Abandon(silently: powerLost);
        }

        foreach (SimulatedListener listener in SnapshotListeners())
        {
            listener.ProcessEnded(silently: powerLost);
        }

        foreach (SimulatedConnection end in SnapshotEnds())
        {
            end.ProcessEnded(silently: powerLost);
        }

        Invariant.Check(
            _ends.Count == 0 && _attempts.Count == 0 && _listeners.Count == 0, "the kernel closes all that a process had open");
    }
}
