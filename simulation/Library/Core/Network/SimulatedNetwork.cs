// The network between the machines of a world: byte streams with TCP semantics, in virtual time. Connections are independent, so data sent
// first on one connection may arrive last; within one direction of a connection, order is preserved. With no faults enabled, only the
// latencies and the order in which the scheduler resumes waiting tasks are random. docs/reference/fault-model.md describes the faults.
//
// The public members are for scenarios: they partition, clog, slow and heal links between machines during the run.

using System.Text;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

/// <summary>The simulated network of a world.</summary>
public sealed class SimulatedNetwork : MachineDevice
{
    private readonly List<NetworkHost?> _hosts = [];
    private readonly List<NetworkLink> _links = [];
    private readonly List<WantedMessage> _wanted = [];
    private int _connections;

    internal SimulatedNetwork(World world, NetworkOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        World = world;
        Options = options;
        Faults = new NetworkFaults(world, options.Faults);
        Names = new SimulatedNames(world);
        LateCancellations = new LateCancellations(world);
    }

    /// <summary>The name service.</summary>
    public SimulatedNames Names { get; }

    /// <summary>The network's normal behaviour.</summary>
    public NetworkOptions Options { get; }

    /// <summary>The current rates of random faults.</summary>
    public NetworkFaultOptions FaultOptions
    {
        get => Faults.Options;
        set => Faults.Apply(value);
    }

    internal World World { get; }

    internal NetworkFaults Faults { get; }

    internal LateCancellations LateCancellations { get; }

    internal BufferPool Buffers { get; } = new();

    internal bool WantsMessages => _wanted.Count > 0;

    /// <summary>
    /// Holds the next message that one machine sends to another over TCP, from this call on. A message is the bytes of one write. Call
    /// this before the send, and await the result afterwards.
    /// </summary>
    /// <param name="from">The sender.</param>
    /// <param name="to">The receiver, which must be another machine.</param>
    /// <param name="containing">A text that the message must contain in UTF-8, such as <c>POST /orders</c>. TLS hides all texts.</param>
    /// <returns>A task that ends when the message has been sent.</returns>
    public Task<HeldMessage> HoldAsync(Machine from, Machine to, string containing = "")
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        ArgumentNullException.ThrowIfNull(containing);
        _wanted.Add(from != to ? new(from, to, Encoding.UTF8.GetBytes(containing))
            : throw new ArgumentException("a message within one machine cannot be held", nameof(to)));
        return _wanted[^1].Held.Task;
    }

    /// <summary>
    /// Cuts the link between two machines in one or both directions. Bytes are held until the link heals or their sender times out.
    /// </summary>
    public void Partition(Machine first, Machine second, PartitionDirection direction = PartitionDirection.Both)
    {
        if (direction != PartitionDirection.SecondToFirst)
        {
            LinkBetween(first, second).SetCut(cut: true);
        }

        if (direction != PartitionDirection.FirstToSecond)
        {
            LinkBetween(second, first).SetCut(cut: true);
        }

        NetworkFault fault = direction == PartitionDirection.Both ? NetworkFault.PartitionTwoWay : NetworkFault.PartitionOneWay;
        Faults.Count(fault, first, ((long)second.Index << 2) | (long)direction, second);
    }

    /// <summary>Ends a partition between two machines, in both directions.</summary>
    public void Heal(Machine first, Machine second)
    {
        World.Trace.Emit(TraceKind.Partition, first, second.Index, text: second.Name);
        LinkBetween(first, second).SetCut(cut: false);
        LinkBetween(second, first).SetCut(cut: false);
    }

    /// <summary>Cuts a machine off from all others, including machines added later.</summary>
    public void CutAll(Machine machine)
    {
        HostOf(machine).IsIsolated = true;
        _hosts.ForEach(static host => host?.Disturb());
        Faults.Count(NetworkFault.Isolation, machine);
    }

    /// <summary>Ends <see cref="CutAll"/>. Partitions of single links remain.</summary>
    public void Reconnect(Machine machine)
    {
        World.Trace.Emit(TraceKind.Partition, machine, machine.Index, 1);
        HostOf(machine).IsIsolated = false;
        ResumeLinks();
    }

    /// <summary>Adds latency between two machines, in both directions, for a time.</summary>
    public void Clog(Machine first, Machine second, TimeSpan latency, TimeSpan duration)
    {
        long until = World.Scheduler.NowTicks + duration.Ticks;
        LinkBetween(first, second).Clog(latency.Ticks, until);
        LinkBetween(second, first).Clog(latency.Ticks, until);
        Faults.Count(NetworkFault.Clog, first, second.Index, second);
    }

    /// <summary>Limits the bandwidth between two machines, in each direction, for a time.</summary>
    public void Slow(Machine first, Machine second, long bytesPerSecond, TimeSpan duration) =>
        Slow(first, second, bytesPerSecond, duration, isBloated: false);

    /// <summary>
    /// Limits the bandwidth of each connection instead, and lets it buffer 4 MiB, as in front of a tunnel or a relay. Writes then
    /// return long before their bytes arrive, and whatever follows them on the connection is late.
    /// </summary>
    public void Bloat(Machine first, Machine second, long bytesPerSecond, TimeSpan duration) =>
        Slow(first, second, bytesPerSecond, duration, isBloated: true);

    private void Slow(Machine first, Machine second, long bytesPerSecond, TimeSpan duration, bool isBloated)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bytesPerSecond, 1);
        long until = World.Scheduler.NowTicks + duration.Ticks;
        LinkBetween(first, second).Slow(bytesPerSecond, until, isBloated);
        LinkBetween(second, first).Slow(bytesPerSecond, until, isBloated);
        Faults.Count(NetworkFault.SlowLink, first, second.Index, second);
    }

    /// <summary>Resets all connections on a machine's side, as a firewall does. A peer notices only when it next sends.</summary>
    public void ResetConnections(Machine machine)
    {
        ArgumentNullException.ThrowIfNull(machine);
        ResetConnections(machine, sparesLocal: false);
    }

    /// <summary>Ends every partition, clog and slow phase. Random faults continue: see <see cref="FaultOptions"/>.</summary>
    public void HealAll()
    {
        World.Trace.Emit(TraceKind.Partition, null);
        foreach (NetworkHost? host in _hosts)
        {
            if (host is not null)
            {
                host.IsIsolated = false;
            }
        }

        foreach (NetworkLink link in _links)
        {
            link.Clog(0, 0);
            link.Slow(0, 0);
            link.SetCut(cut: false);
        }
    }

    internal void ResetConnections(Machine machine, bool sparesLocal)
    {
        Faults.Count(NetworkFault.Reset, machine);
        foreach (SimulatedConnection end in HostOf(machine).SnapshotEnds())
        {
            if (!sparesLocal || end.RemoteAddress.Host != machine.Name)
            {
                end.Outgoing.NoteHit();
                end.WasReset("the connection was reset");
            }
        }
    }

    /// <summary>Loses the bytes in transit from a machine to others, and resets both ends of their connections.</summary>
    internal void LoseInFlight(Machine machine)
    {
        foreach (SimulatedConnection end in HostOf(machine).SnapshotEnds())
        {
            end.Outgoing.LoseInFlight();
        }
    }

    /// <summary>Ends the oldest wait for a message that these bytes satisfy; null if there is none.</summary>
    internal WantedMessage? TakeWanted(NetworkLink link, ReadOnlySpan<byte> bytes)
    {
        foreach (WantedMessage wanted in _wanted)
        {
            if (wanted.From == link.From.Machine && wanted.To == link.To.Machine && bytes.IndexOf(wanted.Part) >= 0)
            {
                _wanted.Remove(wanted);
                return wanted;
            }
        }

        return null;
    }

    internal bool IsIsolated(Machine machine) => HostOf(machine).IsIsolated;

    internal string? FaultOfLink(Machine from, Machine to) => LinkBetween(from, to).Fault;

    internal INetwork Open(Incarnation process) => new ProcessNetwork(this, process);

    internal NetworkLink AddLink(NetworkHost from, NetworkHost to)
    {
        var link = new NetworkLink(this, from, to);
        _links.Add(link);
        return link;
    }

    internal SimulatedListener Listen(Incarnation process, NetworkAddress address)
    {
        NetworkHost host = HostOf(process.Machine);
        if (!SimulatedListener.CanBind(host.Machine, address))
        {
            throw new NetworkException(NetworkError.AddressInUse, $"listen on {address}: not an address of machine {host.Machine.Name}");
        }

        if (address.Port is < 0 or > 65535)
        {
            throw new NetworkException(NetworkError.AddressInUse, $"listen on {address}: not a port");
        }

        int port = address.Port == 0 ? host.TakePort() : address.Port;
        if (host.ListenerAt(port) is not null || host.IsTaken?.Invoke(port) is true)
        {
            throw new NetworkException(NetworkError.AddressInUse, $"listen on {address}: the address is in use");
        }

        bool isWildcard = SimulatedListener.IsWildcardHost(address.Host);
        var local = new NetworkAddress(isWildcard ? host.Machine.Name : address.Host, port);
        var listener = new SimulatedListener(this, host, process, local) { IsWildcard = isWildcard };
        host.Open(listener);
        World.Trace.Emit(TraceKind.Listen, host.Machine, port, 1);
        return listener;
    }

    /// <summary>Returns null if the name does not resolve.</summary>
    internal ConnectAttempt? BeginConnect(Incarnation process, NetworkAddress address, NetworkAddress asked, int? localPort = null)
    {
        NetworkHost client = HostOf(process.Machine);
        NetworkHost? server = FindHost(address.Host) ?? (SimulatedListener.IsLoopback(client.Machine, address.Host) ? client : null);
        return server is null
            ? null
            : new ConnectAttempt(
                this, process, client, server, new NetworkAddress(client.Machine.Name, localPort ?? client.TakePort()), address, asked,
                ++_connections);
    }

    /// <summary>Clogs or slows a link for a random duration.</summary>
    internal void Degrade(NetworkLink link, NetworkFault fault)
    {
        NetworkFaultOptions options = FaultOptions;
        long until = World.Scheduler.NowTicks + Faults.Duration(link.From.Machine, options.DegradedMin, options.DegradedMax);
        if (fault == NetworkFault.Clog)
        {
            link.Clog(options.ClogLatency.Ticks, until);
        }
        else
        {
            link.Slow(options.SlowLinkBytesPerSecond, until);
        }
    }

    /// <inheritdoc/>
    protected internal override void ProcessStarted(Incarnation process) => HostOf(process.Machine).Start();

    /// <inheritdoc/>
    protected internal override void ProcessEnded(Incarnation process, ProcessExit exit) =>
        HostOf(process.Machine).End(powerLost: exit.Kind == ProcessExitKind.PowerLost);

    /// <inheritdoc/>
    protected internal override void PowerLost(Machine machine) => HostOf(machine).End(powerLost: true);

    internal NetworkHost HostOf(Machine machine)
    {
        while (_hosts.Count <= machine.Index)
        {
            _hosts.Add(null);
        }

        return _hosts[machine.Index] ??= new NetworkHost(machine);
    }

    private NetworkHost? FindHost(string name) => World.FindMachine(name) is { } machine ? HostOf(machine) : null;

    internal NetworkLink LinkBetween(Machine from, Machine to)
    {
        ArgumentNullException.ThrowIfNull(from);
        ArgumentNullException.ThrowIfNull(to);
        return HostOf(from).LinkTo(HostOf(to), this);
    }

    private void ResumeLinks()
    {
        foreach (NetworkLink link in _links.ToArray())
        {
            link.ResumeIfOpen();
        }
    }
}
