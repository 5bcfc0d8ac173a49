using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>What a program has experienced with one other machine.</summary>
internal sealed class PeerCauses(Machine machine)
{
    private TimeSpan? _recoveredAt;

    public Machine Machine => machine;

    /// <summary>Whether the program is a client of the machine.</summary>
    public bool IsCalled { get; set; }

    /// <summary>The types of a .NET program that have opened connections to the machine.</summary>
    public List<Type> Clients { get; } = [];

    /// <summary>The open connections.</summary>
    public List<ConnectionCauses> Connections { get; } = [];

    /// <summary>The delays of connects, and of bytes in either direction.</summary>
    public DelayLog Delays { get; } = new();

    /// <summary>When the program last sent or received something.</summary>
    public TimeSpan? TrafficAt { get; set; }

    public FaultMark? Error { get; private set; }

    /// <summary>The latest error, until shortly after the machine has answered again.</summary>
    public FaultMark? Outage => Now - _recoveredAt > FaultMark.ReactionTime ? null : Error?.Since(Now - FaultMark.Lifetime);

    /// <summary>Whether the machine has answered since the latest error.</summary>
    public bool HasRecovered => _recoveredAt is not null;

    private TimeSpan Now => machine.World.Now;

    public FaultMark OnError(FaultMark fault)
    {
        _recoveredAt = null;
        return Error = fault;
    }

    public void OnReceived() => _recoveredAt ??= Now;
}
