using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Network;

/// <summary>
/// The probability of each random network fault, in parts per million, and its severity. docs/reference/fault-model.md describes the real
/// failure that each one models.
/// </summary>
public sealed record NetworkFaultOptions
{
    /// <summary>No random faults. Faults that a scenario injects, such as partitions, still apply.</summary>
    public static NetworkFaultOptions None { get; } = new();

    /// <summary>Many kinds of fault at low rates: a cluster makes progress most of the time.</summary>
    public static NetworkFaultOptions Lite { get; } = new()
    {
        ConnectRefusedPartsPerMillion = 10_000,
        ConnectHangPartsPerMillion = 5_000,
        StallPartsPerMillion = 500,
        ResetPartsPerMillion = 200,
        HalfOpenPartsPerMillion = 50,
        SilencePartsPerMillion = 50,
        ClogPartsPerMillion = 20,
        SlowLinkPartsPerMillion = 20,
        PartialReadPartsPerMillion = 50_000,
        SegmentationPartsPerMillion = 5_000,
    };

    /// <summary>The same kinds of fault as <see cref="Lite"/>, at high rates.</summary>
    public static NetworkFaultOptions Brutal { get; } = new()
    {
        ConnectRefusedPartsPerMillion = 100_000,
        ConnectHangPartsPerMillion = 50_000,
        StallPartsPerMillion = 10_000,
        ResetPartsPerMillion = 4_000,
        HalfOpenPartsPerMillion = 1_000,
        SilencePartsPerMillion = 1_000,
        ClogPartsPerMillion = 300,
        SlowLinkPartsPerMillion = 300,
        PartialReadPartsPerMillion = 300_000,
        SegmentationPartsPerMillion = 50_000,
    };

    /// <summary>Per connect: the connection is refused although a listener exists.</summary>
    public int ConnectRefusedPartsPerMillion { get; init; }

    /// <summary>Per connect: the request gets no response.</summary>
    public int ConnectHangPartsPerMillion { get; init; }

    /// <summary>
    /// Per connect: the connection succeeds, but no data from the client ever arrives. This models a peer that never completes a protocol's
    /// handshake.
    /// </summary>
    public int MutePartsPerMillion { get; init; }

    /// <summary>
    /// Per chunk: packet loss as a TCP user sees it. The direction delivers nothing for a time between <see cref="StallMin"/> and <see
    /// cref="StallMax"/>.
    /// </summary>
    public int StallPartsPerMillion { get; init; }

    /// <summary>Per chunk: a prefix of the chunk arrives, then both ends are reset.</summary>
    public int ResetPartsPerMillion { get; init; }

    /// <summary>Per chunk: a prefix of the chunk arrives, then one end is reset and the other is not notified.</summary>
    public int HalfOpenPartsPerMillion { get; init; }

    /// <summary>
    /// Per chunk: this chunk and all later ones in the same direction are lost. The writer is reset when its retransmissions time out; the
    /// reader receives nothing.
    /// </summary>
    public int SilencePartsPerMillion { get; init; }

    /// <summary>Per chunk: the link's latency temporarily increases by <see cref="ClogLatency"/>.</summary>
    public int ClogPartsPerMillion { get; init; }

    /// <summary>Per chunk: the link's bandwidth temporarily drops.</summary>
    public int SlowLinkPartsPerMillion { get; init; }

    /// <summary>Per read: fewer bytes are returned than are available.</summary>
    public int PartialReadPartsPerMillion { get; init; }

    /// <summary>Per chunk: the chunk is split into tiny segments that arrive separately.</summary>
    public int SegmentationPartsPerMillion { get; init; }

    /// <summary>Shortest stall. Default 200 ms, the minimum retransmission timeout on Linux.</summary>
    public TimeSpan StallMin { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Longest stall. Default 5 s.</summary>
    public TimeSpan StallMax { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Added latency on a clogged link. Default 1 s.</summary>
    public TimeSpan ClogLatency { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Bandwidth of a slow link. Default 64 KiB/s.</summary>
    public long SlowLinkBytesPerSecond { get; init; } = 64 * 1024;

    /// <summary>Shortest clog or slow phase of a link. Default 500 ms.</summary>
    public TimeSpan DegradedMin { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Longest clog or slow phase of a link. Default 10 s.</summary>
    public TimeSpan DegradedMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Shortest time after which a sender with unacknowledged bytes drops the connection. Default 10 s.</summary>
    public TimeSpan RetransmitLimitMin { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Longest time after which a sender with unacknowledged bytes drops the connection. Default 120 s.</summary>
    public TimeSpan RetransmitLimitMax { get; init; } = TimeSpan.FromSeconds(120);

    /// <summary>Longest time between a heal and the next retransmission. Default 3 s.</summary>
    public TimeSpan RetransmitWaitMax { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Sum of the rates of faults that are drawn once for each chunk.</summary>
    internal int PerChunkPartsPerMillion => StallPartsPerMillion + ResetPartsPerMillion + HalfOpenPartsPerMillion + SilencePartsPerMillion
        + ClogPartsPerMillion + SlowLinkPartsPerMillion + SegmentationPartsPerMillion;

    /// <summary>Sum of the rates of faults that are drawn once for each connect.</summary>
    internal int PerConnectPartsPerMillion => ConnectRefusedPartsPerMillion + ConnectHangPartsPerMillion + MutePartsPerMillion;

    /// <summary>
    /// Returns these options with the default retransmission timeout of Linux (tcp_retries2 = 15, no TCP_USER_TIMEOUT): at least 924.6 s
    /// after the first loss, and longer on slow paths. A program that relies on this timeout to detect a dead peer then waits for a quarter
    /// of an hour.
    /// </summary>
    public NetworkFaultOptions WithLinuxRetransmission() => this with
    {
        RetransmitLimitMin = TimeSpan.FromSeconds(924.6),
        RetransmitLimitMax = TimeSpan.FromSeconds(1_200),
        RetransmitWaitMax = TimeSpan.FromSeconds(120),
    };

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentException">A value is out of range, or mutually exclusive rates add up to more than a million.</exception>
    public void Validate()
    {
        CheckRate(ConnectRefusedPartsPerMillion);
        CheckRate(ConnectHangPartsPerMillion);
        CheckRate(MutePartsPerMillion);
        CheckRate(StallPartsPerMillion);
        CheckRate(ResetPartsPerMillion);
        CheckRate(HalfOpenPartsPerMillion);
        CheckRate(SilencePartsPerMillion);
        CheckRate(ClogPartsPerMillion);
        CheckRate(SlowLinkPartsPerMillion);
        CheckRate(PartialReadPartsPerMillion);
        CheckRate(SegmentationPartsPerMillion);
        if (PerChunkPartsPerMillion > 1_000_000 || PerConnectPartsPerMillion > 1_000_000)
        {
            throw new ArgumentException(
                "the faults of one chunk, or of one connect, exclude each other: their rates may not add up to more than a million");
        }

        ArgumentOutOfRangeException.ThrowIfNegative(ClogLatency.Ticks, nameof(ClogLatency));
        ArgumentOutOfRangeException.ThrowIfLessThan(SlowLinkBytesPerSecond, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(RetransmitWaitMax.Ticks, nameof(RetransmitWaitMax));
        CheckRange(StallMin, StallMax);
        CheckRange(DegradedMin, DegradedMax);
        CheckRange(RetransmitLimitMin, RetransmitLimitMax);
    }

    private static void CheckRate(int rate, [CallerArgumentExpression(nameof(rate))] string name = "")
    {
        ArgumentOutOfRangeException.ThrowIfNegative(rate, name);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(rate, 1_000_000, name);
    }

    private static void CheckRange(TimeSpan min, TimeSpan max, [CallerArgumentExpression(nameof(max))] string name = "")
    {
        if (min < TimeSpan.Zero || max < min || max > TimeSpan.FromDays(1))
        {
            throw new ArgumentOutOfRangeException(name, max, $"{name} must be at least its minimum ({min}) and at most a day");
        }
    }
}
