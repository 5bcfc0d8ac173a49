using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>
/// One direction between two machines: its latency, its bandwidth, whether it is cut, and the pipes that wait for it to heal.
/// </summary>
internal sealed class NetworkLink(SimulatedNetwork network, NetworkHost from, NetworkHost to)
{
    // The default limit of a send buffer on Linux (tcp_wmem).
    private const int BloatedBytes = 4 << 20;
    private const int DrawBits = 20;
    private const uint DrawBound = 1 << DrawBits;

    private readonly ChoiceSite _latencySite = network.World.Site("network.latency");
    private List<BytePipe> _held = [];
    private List<BytePipe> _unacknowledged = [];
    private bool _isCut;
    private long _clogUntil;
    private long _clogTicks;
    private long _slowUntil;
    private long _slowBytesPerSecond;
    private long _freeAt;
    private bool _isBloated;

    public NetworkHost From => from;

    public NetworkHost To => to;

    public bool IsCut => _isCut || ((from.IsIsolated || to.IsIsolated) && from != to);

    /// <summary>How many bytes of one connection may be in transit or unread now.</summary>
    public int WindowBytes => IsBloated ? Math.Max(BloatedBytes, network.Options.WindowBytes) : network.Options.WindowBytes;

    private bool IsBloated => _isBloated && network.World.Scheduler.NowTicks < _slowUntil;

    /// <summary>Names the current fault; null if there is none.</summary>
    public string? Fault => IsCut ? "cut" : network.World.Scheduler.NowTicks < Math.Max(_clogUntil, _slowUntil) ? "slow" : null;

    /// <summary>Until when, in ticks, data was lost or late. See <see cref="Disturbances"/>.</summary>
    public long DisturbedUntil
    {
        get => HeldMessages > 0 ? Math.Max(field, network.World.Scheduler.NowTicks) : field;
        private set;
    }

    /// <summary>The number of messages that the scenario holds.</summary>
    public int HeldMessages { get; set; }

    /// <summary>The number of connects that wait for an answer.</summary>
    public int Connects { get; private set; }

    /// <summary>When the latest connect has ended, in ticks.</summary>
    public long ConnectEndedAt { get; private set; }

    public void BeginConnect() => Connects++;

    public void EndConnect() => (Connects, ConnectEndedAt) = (Connects - 1, network.World.Scheduler.NowTicks);

    public void NoteFault() => DisturbedUntil = Math.Max(DisturbedUntil, network.World.Scheduler.NowTicks);

    public void NoteDelay(long ticks, long arrival)
    {
        if (ticks > network.World.ToleratedDelay.Ticks)
        {
            DisturbedUntil = Math.Max(DisturbedUntil, arrival);
        }
    }

    public void SetCut(bool cut)
    {
        _isCut = cut;
        if (cut)
        {
            from.Disturb();
            to.Disturb();
        }

        ResumeIfOpen();
    }

    /// <summary>Adds latency until the given time.</summary>
    public void Clog(long extraTicks, long until)
    {
        _clogTicks = extraTicks;
        _clogUntil = until;
    }

    /// <summary>Limits the bandwidth until the given time, and with <paramref name="isBloated"/> enlarges the buffers.</summary>
    public void Slow(long bytesPerSecond, long until, bool isBloated = false)
    {
        _isBloated = isBloated;
        _slowBytesPerSecond = bytesPerSecond;
        _slowUntil = until;
    }

    /// <summary>Returns the arrival time of bytes that are sent now.</summary>
    public long ArrivalOf(int bytes) => ArrivalOf(bytes, ref _freeAt);

    /// <summary>The same for bytes of a connection, which wait only for each other while it has a large buffer of its own.</summary>
    public long ArrivalOf(int bytes, ref long connectionFreeAt)
    {
        ref long freeAt = ref IsBloated ? ref connectionFreeAt : ref _freeAt;
        long now = network.World.Scheduler.NowTicks;
        NetworkOptions options = network.Options;
        long bandwidth = now < _slowUntil ? _slowBytesPerSecond : options.BandwidthBytesPerSecond;
        long departure = now;
        if (bandwidth > 0)
        {
            // The link transmits sequentially, so earlier data goes first.
            departure = Math.Max(now, freeAt) + (bytes * TimeSpan.TicksPerSecond / bandwidth);
            freeAt = departure;
        }

        if (from == to)
        {
            return departure + options.LatencyLoopback.Ticks;
        }

        long latency = DrawLatency(options);
        return departure + (now < _clogUntil ? latency + _clogTicks : latency);
    }

    /// <summary>Remembers a pipe that cannot deliver because the link is cut.</summary>
    public void Hold(BytePipe pipe) => _held.Add(pipe);

    /// <summary>Remembers a pipe in the opposite direction whose acknowledgements are blocked because this link is cut.</summary>
    public void HoldAcknowledgements(BytePipe pipe) => _unacknowledged.Add(pipe);

    /// <summary>Resumes the waiting pipes if the link is no longer cut.</summary>
    public void ResumeIfOpen()
    {
        if (IsCut || _held.Count + _unacknowledged.Count == 0)
        {
            return;
        }

        (List<BytePipe> held, _held) = (_held, []);
        (List<BytePipe> unacknowledged, _unacknowledged) = (_unacknowledged, []);
        foreach (BytePipe pipe in held)
        {
            pipe.Resume();
        }

        foreach (BytePipe pipe in unacknowledged)
        {
            pipe.ResumeAcknowledgements();
        }
    }

    private long DrawLatency(NetworkOptions options)
    {
        long jitter = options.LatencyJitter.Ticks;
        uint tailBound = options.LatencyTail == TimeSpan.Zero ? 0
            : (uint)((long)options.LatencyTailPartsPerMillion * DrawBound / 1_000_000);
        if (jitter == 0 && tailBound == 0)
        {
            return options.LatencyBase.Ticks;
        }

        // One draw covers both jitter and tail: its highest values select the tail.
        uint draw = network.World.Choose(_latencySite, from.Machine, DrawBound);
        uint body = DrawBound - tailBound;
        return draw < body
            ? options.LatencyBase.Ticks + (jitter * draw / body)
            : options.LatencyBase.Ticks + jitter + (options.LatencyTail.Ticks * (draw - body) / tailBound);
    }
}
