namespace SimGraph.Hosting.Linux.Sockets;

/// <summary>A UDP socket. Sending never blocks; datagrams that do not fit into the receive buffer are dropped.</summary>
internal sealed class UdpSocket(MachineProgram process, bool isV6) : HostedSocket(process, isV6)
{
    // As on Linux by default, the buffer holds 256 small datagrams.
    private const int BufferBytes = 212_992;
    private const int OverheadBytes = 832;

    private readonly Queue<Datagram> _received = new();
    private int _used;
    private bool _hasEnded;

    public bool AllowsBroadcast => Options.GetValueOrDefault(SocketOption.Broadcast) != 0;

    public bool WritesCompleted { get; private set; }

    public override int Available => _received.TryPeek(out Datagram? next) ? next.Bytes.Length : 0;

    public override bool CanRead => _received.Count > 0 || _hasEnded || Error != 0;

    public override bool CanWrite => true;

    public override string ToString() => $"UDP socket of port {LocalPort}";

    public void Connect(uint address, int port)
    {
        (RemoteAddress, RemotePort, IsConnected) = (address, port, true);
        LocalAddress = SourceFor(RemoteAddress);
    }

    public bool Accepts(Datagram datagram) => LocalPort == datagram.TargetPort && Covers(datagram.Target)
        && (!IsConnected || (RemoteAddress == datagram.Source && RemotePort == datagram.SourcePort));

    /// <summary>Returns false if the buffer is full.</summary>
    public bool TryDeliver(Datagram datagram)
    {
        if (_used >= BufferBytes)
        {
            return false;
        }

        _used += datagram.Bytes.Length + OverheadBytes;
        _received.Enqueue(datagram);
        RaiseEvents(SocketEvents.Read);
        return true;
    }

    public Datagram? Take(bool peeks)
    {
        if (_received.TryPeek(out Datagram? next) && !peeks)
        {
            _used -= _received.Dequeue().Bytes.Length + OverheadBytes;
        }

        return next;
    }

    /// <summary>Simulates an ICMP "port unreachable" reply from the peer.</summary>
    public void ReportRefusal()
    {
        Error = ErrorNumber.ConnectionRefused;
        RaiseEvents(SocketEvents.Read | SocketEvents.Error);
    }

    public override void CompleteWrites() => WritesCompleted = true;

    public override void EndReading()
    {
        _hasEnded = true;
        RaiseEvents(SocketEvents.Read);
    }

    public override void Close()
    {
        IsClosed = true;
        Watch = null;
        Process.Shared.Datagrams.Release(this);
    }
}
