namespace SimGraph.Posix.Sockets;

/// <summary>How Linux treats a socket option whose value is a number. The numbers of levels and names are those of Linux.</summary>
/// <param name="Stored">Returns what Linux stores for a value; null if it refuses the value with EINVAL.</param>
/// <param name="Default">The value before the program sets one, unless that is <see cref="SocketOption.Default"/>.</param>
internal sealed record OptionRule(Func<int, int?> Stored, int? Default = null)
{
    public const int SocketLevel = 1, IPLevel = 0, TcpLevel = 6, UdpLevel = 17, V6Level = 41;

    // The defaults of net.core.rmem_max, of net.core.rmem_default, and of net.core.somaxconn.
    private const int BufferMax = 4 << 20, BufferDefault = 212_992, BacklogMax = 4096;

    private static readonly OptionRule Flag = new(static value => value == 0 ? 0 : 1);
    private static readonly OptionRule Number = new(static value => value);
    private static readonly OptionRule Invalid = new(static _ => null);

    /// <summary>Returns null for an option that has no number as its value, or that is not simulated.</summary>
    public static OptionRule? Of(HostedSocket socket, int level, int name) => level switch
    {
        SocketLevel => OfSocket(socket, name),
        IPLevel => OfIP(socket, name),
        TcpLevel => OfTcp(socket, name),
        V6Level => OfV6(socket, name),
        _ => null,
    };

    private static OptionRule? OfSocket(HostedSocket socket, int name)
    {
        const int Debug = 1, ReuseAddress = 2, DontRoute = 5, Broadcast = 6, SendBuffer = 7, ReceiveBuffer = 8, KeepAlive = 9;
        const int UrgentInline = 10, NoChecksum = 11, Priority = 12, ReusePort = 15, ReceiveLowWater = 18;
        return name switch
        {
            Debug or ReuseAddress or DontRoute or Broadcast or KeepAlive or UrgentInline or NoChecksum or ReusePort => Flag,
            SendBuffer => Buffer(least: 2304, socket is TcpSocket ? 16_384 : BufferDefault),
            ReceiveBuffer => Buffer(least: 1152, socket is TcpSocket ? 131_072 : BufferDefault),
            Priority => Number,
            ReceiveLowWater => new(static value => value < 0 ? int.MaxValue : Math.Max(value, 1), Default: 1),
            _ => null,
        };
    }

    private static OptionRule? OfIP(HostedSocket socket, int name)
    {
        const int TypeOfService = 1, TimeToLive = 2, PacketInformation = 8, MtuDiscovery = 10, ReceiveErrors = 11, BindWithoutPort = 24;
        const int MulticastTimeToLive = 33, MulticastLoop = 34, CongestionBits = 3;
        return name switch
        {
            TypeOfService => new(value => value & byte.MaxValue & ~(socket is TcpSocket ? CongestionBits : 0)),
            TimeToLive => Hops(least: 1, usual: 64),
            PacketInformation or ReceiveErrors or BindWithoutPort => Flag,
            MtuDiscovery => Within(0, 5) with { Default = 1 },
            MulticastTimeToLive => (socket is TcpSocket ? Invalid : Hops(least: 0, usual: 1)) with { Default = 1 },
            MulticastLoop => Flag with { Default = 1 },
            _ => null,
        };
    }

    private static OptionRule? OfTcp(HostedSocket socket, int name)
    {
        const int NoDelay = 1, SegmentSize = 2, Cork = 3, KeepAliveIdle = 4, KeepAliveInterval = 5, KeepAliveCount = 6, SynCount = 7;
        const int QuickAcknowledge = 12, UserTimeout = 18, FastOpen = 23, UnsentLowWater = 25, FastOpenConnect = 30;
        return name switch
        {
            NoDelay or Cork => Flag,
            SegmentSize => new(static value => value is 0 or (>= 88 and <= short.MaxValue) ? value : null),
            KeepAliveIdle or KeepAliveInterval => Within(1, short.MaxValue),
            KeepAliveCount => Within(1, sbyte.MaxValue),
            SynCount => Within(1, sbyte.MaxValue) with { Default = 6 },
            QuickAcknowledge => Flag with { Default = 1 },
            UserTimeout => Within(0, int.MaxValue),
            FastOpen => new(value => value < 0 || socket.HasPeerAddress ? null : Math.Min(value, BacklogMax)),
            UnsentLowWater => Number,
            FastOpenConnect => socket.HasPeerAddress || socket is TcpSocket { IsListening: true } ? Invalid : Within(0, 1),
            _ => null,
        };
    }

    private static OptionRule? OfV6(HostedSocket socket, int name)
    {
        const int UnicastHops = 16, MulticastHops = 18, MulticastLoop = 19, MtuDiscovery = 23, ReceiveErrors = 25, V6Only = 26;
        const int PacketInformation = 49, DontFragment = 62;
        return name switch
        {
            UnicastHops => Hops(least: 0, usual: 64),
            MulticastHops => Hops(least: 0, usual: 1),
            MulticastLoop => Within(0, 1) with { Default = 1 },
            MtuDiscovery => Within(0, 5) with { Default = 1 },
            V6Only => socket.LocalPort == 0 ? Flag : Invalid,
            ReceiveErrors or PacketInformation or DontFragment => Flag,
            _ => null,
        };
    }

    private static OptionRule Within(int least, int most) => new(value => value >= least && value <= most ? value : null);

    // The value -1 selects the default.
    private static OptionRule Hops(int least, int usual) =>
        new(value => value == -1 ? usual : value >= least && value <= byte.MaxValue ? value : null, usual);

    // The socket doubles the size.
    private static OptionRule Buffer(int least, int usual) => new(value => (int)Math.Clamp((uint)value, least, BufferMax), usual);
}
