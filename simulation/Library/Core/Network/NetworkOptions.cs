using SimGraph.Simulation.Messaging;

namespace SimGraph.Simulation.Network;

/// <summary>The normal behaviour of the simulated network, and its random faults.</summary>
public sealed record NetworkOptions
{
    /// <summary>The minimum latency between two machines. Default 200 µs.</summary>
    public TimeSpan LatencyBase { get; init; } = TimeSpan.FromMicroseconds(200);

    /// <summary>The maximum of the uniform jitter that is added to the base latency. Default 300 µs.</summary>
    public TimeSpan LatencyJitter { get; init; } = TimeSpan.FromMicroseconds(300);

    /// <summary>The probability that a message also has tail latency, in parts per million. Default 10,000: one in a hundred.</summary>
    public int LatencyTailPartsPerMillion { get; init; } = 10_000;

    /// <summary>The maximum of the uniform tail latency that is added to base and jitter. Default 10 ms.</summary>
    public TimeSpan LatencyTail { get; init; } = TimeSpan.FromMilliseconds(10);

    /// <summary>The latency from a machine to itself. Default 20 µs.</summary>
    public TimeSpan LatencyLoopback { get; init; } = TimeSpan.FromMicroseconds(20);

    /// <summary>The bandwidth of a link in each direction. Default 0, for no limit.</summary>
    public long BandwidthBytesPerSecond { get; init; }

    /// <summary>
    /// How many bytes may be in transit or unread in one direction of a connection before the writer blocks. Default 64 KiB.
    /// </summary>
    public int WindowBytes { get; init; } = 64 * 1024;

    /// <summary>Connections a listener holds before they are accepted; further connects wait. Default 128.</summary>
    public int BacklogConnections { get; init; } = 128;

    /// <summary>
    /// Whether connect and listen resolve names through <see cref="SimulatedNetwork.Names"/>, and so are exposed to its faults. Default
    /// false: a name is a machine's name and resolves immediately.
    /// </summary>
    public bool ResolvesNames { get; init; }

    /// <summary>
    /// Whether disposing a connection with a pending read resets it, as .NET does on Linux, so that bytes in transit to the peer may be
    /// lost. Default false: the stream is closed gracefully.
    /// </summary>
    public bool PendingReadResets { get; init; }

    /// <summary>How message sockets behave.</summary>
    public MessagingOptions Messaging { get; init; } = new();

    /// <summary>The random faults. Default none.</summary>
    public NetworkFaultOptions Faults { get; init; } = NetworkFaultOptions.None;

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfNegative(LatencyBase.Ticks, nameof(LatencyBase));
        ArgumentOutOfRangeException.ThrowIfNegative(LatencyJitter.Ticks, nameof(LatencyJitter));
        ArgumentOutOfRangeException.ThrowIfNegative(LatencyTail.Ticks, nameof(LatencyTail));
        ArgumentOutOfRangeException.ThrowIfNegative(LatencyLoopback.Ticks, nameof(LatencyLoopback));
        ArgumentOutOfRangeException.ThrowIfNegative(LatencyTailPartsPerMillion);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(LatencyTailPartsPerMillion, 1_000_000);
        ArgumentOutOfRangeException.ThrowIfNegative(BandwidthBytesPerSecond);
        ArgumentOutOfRangeException.ThrowIfLessThan(WindowBytes, 1024);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(WindowBytes, 16 * 1024 * 1024);
        ArgumentOutOfRangeException.ThrowIfLessThan(BacklogConnections, 1);
        ArgumentNullException.ThrowIfNull(Messaging);
        Messaging.Validate();
        ArgumentNullException.ThrowIfNull(Faults);
        Faults.Validate();
    }
}
