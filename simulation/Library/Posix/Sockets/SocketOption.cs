namespace SimGraph.Posix.Sockets;

/// <summary>Identifies a socket option by the framework's numbers for its level and name.</summary>
internal readonly record struct SocketOption(int Level, int Name)
{
    public static readonly SocketOption IsListening = new(SocketLevel, 2);
    public static readonly SocketOption ReuseAddress = new(SocketLevel, 4);
    public static readonly SocketOption ExclusiveAddressUse = new(SocketLevel, ~4);
    public static readonly SocketOption Broadcast = new(SocketLevel, 0x20);
    public static readonly SocketOption SendBuffer = new(SocketLevel, 0x1001);
    public static readonly SocketOption ReceiveBuffer = new(SocketLevel, 0x1002);
    public static readonly SocketOption Type = new(SocketLevel, 0x1008);
    public static readonly SocketOption V6Only = new(V6Level, 27);
    public static readonly SocketOption KeepAlive = new(SocketLevel, 8);
    public static readonly SocketOption KeepAliveIdle = new(TcpLevel, 3);
    public static readonly SocketOption KeepAliveCount = new(TcpLevel, 16);
    public static readonly SocketOption KeepAliveInterval = new(TcpLevel, 17);
    public static readonly SocketOption UserTimeout = OfLinux(TcpLevel, 18);
    public static readonly SocketOption ReuseOnlyAddress = OfLinux(LinuxSocketLevel, 2);
    public static readonly SocketOption MulticastLoop = OfLinux(IPLevel, 34);
    public static readonly SocketOption PacketInformation = OfLinux(IPLevel, 8);
    public static readonly SocketOption PacketInformationV6 = OfLinux(V6Level, 49);

    private const int SocketLevel = 0xFFFF;
    private const int LinuxSocketLevel = 1;
    private const int IPLevel = 0;
    private const int TcpLevel = 6;
    private const int V6Level = 41;

    public bool IsBuffer => this == SendBuffer || this == ReceiveBuffer;

    /// <summary>The value before the program sets one.</summary>
    public int Default => (Level, Name) switch
    {
        _ when IsBuffer => 64 * 1024,

        // The time to live, and the idle time, count and interval of keep-alive probes.
        (IPLevel, 4) or (V6Level, 4) => 64,
        (TcpLevel, 3) => 7200,
        (TcpLevel, 16) => 9,
        (TcpLevel, 17) => 75,
        _ => 0,
    };

    /// <summary>Converts the numbers of Linux. An option that the framework has no name for gets a negative level.</summary>
    public static SocketOption OfLinux(int level, int name) => (level, name) switch
    {
        (LinuxSocketLevel, 3) => Type,
        (LinuxSocketLevel, 6) => Broadcast,
        (LinuxSocketLevel, 7) => SendBuffer,
        (LinuxSocketLevel, 8) => ReceiveBuffer,
        (LinuxSocketLevel, 9) => KeepAlive,
        (LinuxSocketLevel, 15) => ReuseAddress,
        (LinuxSocketLevel, 30) => IsListening,
        (IPLevel, 2) => new(IPLevel, 4),
        (TcpLevel, 1) => new(TcpLevel, 1),
        (TcpLevel, 4) => KeepAliveIdle,
        (TcpLevel, 5) => KeepAliveInterval,
        (TcpLevel, 6) => KeepAliveCount,
        (V6Level, 26) => V6Only,
        _ => new(~level, name),
    };
}
