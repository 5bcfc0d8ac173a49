using SimGraph.Posix.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Sockets;

/// <summary>A UDP socket. Sending never blocks; datagrams that do not fit into the receive buffer are dropped.</summary>
internal sealed class UdpSocket : HostedSocket
{
    // As on Linux by default, the buffer holds 256 small datagrams.
    private const int BufferBytes = 212_992;
    private const int OverheadBytes = 832;

    private readonly Queue<Datagram> _received = new();
    private readonly HashSet<uint> _groups = [];
    private int _used;
    private uint _boundAddress;
    private bool _hasEnded;
    private bool _writesCompleted;

    public UdpSocket(MachineProgram process, bool isV6)
        : base(process, isV6) => Type = 2;

    public override int Available => _received.TryPeek(out Datagram? next) ? next.Bytes.Length : 0;

    /// <summary>A shutdown ends only a receive that would block.</summary>
    public override bool CanRead => _received.Count > 0 || (_hasEnded && !IsNonBlocking) || Error != 0;

    public override bool CanWrite => true;

    public override bool IsHungUp => _hasEnded && _writesCompleted;

    /// <summary>An error alone does not make the socket readable.</summary>
    public override PollEvents Poll => (base.Poll & ~PollEvents.In) | (_received.Count > 0 || _hasEnded ? PollEvents.In : 0);

    protected override bool IsAtEnd => _hasEnded;

    public override string ToString() => $"UDP socket of port {LocalPort}";

    public int Bind(ReadOnlySpan<byte> address)
    {
        (uint host, int port) = SocketAddress.Read(address);
        int error = LocalPort != 0 ? ErrorNumber.InvalidArgument
            : !MachineAddresses.CanBind(Process.Machine, host) ? ErrorNumber.AddressNotAvailable
            : Process.Shared.Datagrams.TryBind(this, host, port) ? 0
            : ErrorNumber.AddressInUse;
        _boundAddress = error == 0 ? host : _boundAddress;
        if (error == 0 && port != 0)
        {
            Process.Shared.Traffic.OnListen(Process.Machine, port);
        }

        return error;
    }

    /// <summary>An address of the family AF_UNSPEC removes the peer.</summary>
    public int Connect(ReadOnlySpan<byte> address)
    {
        if (address[0] == 0)
        {
            (LocalAddress, RemoteAddress, RemotePort, IsConnected) = (_boundAddress, 0, 0, false);
            return 0;
        }

        (uint host, int port) = SocketAddress.ReadTarget(address);
        int error = !TryAutobind() ? ErrorNumber.AddressNotAvailable : CanReach(host) ? 0 : ErrorNumber.InvalidArgument;
        if (error == 0)
        {
            (LocalAddress, RemoteAddress, RemotePort, IsConnected) = (SourceFor(host), host, port, true);
        }

        return error;
    }

    /// <param name="bytes">The payload, which the socket keeps.</param>
    /// <param name="address">Empty for the connected peer.</param>
    public int Send(byte[] bytes, ReadOnlySpan<byte> address)
    {
        (uint host, int port) = address.IsEmpty ? (RemoteAddress, RemotePort) : SocketAddress.ReadTarget(address);
        int error = bytes.Length > ushort.MaxValue && !IsV6 ? ErrorNumber.MessageTooLong
            : address.IsEmpty && !IsConnected ? ErrorNumber.DestinationRequired
            : port == 0 || (!CanReach(host) && host != MachineAddresses.Broadcast) ? ErrorNumber.InvalidArgument
            : bytes.Length > Datagram.BytesMax ? ErrorNumber.MessageTooLong
            : host == MachineAddresses.Broadcast && this[SocketOption.Broadcast] == 0 ? ErrorNumber.AccessDenied
            : _writesCompleted && Error == 0 ? ErrorNumber.BrokenPipe
            : !TryAutobind() ? ErrorNumber.AddressNotAvailable
            : TakeError();
        if (error == 0)
        {
            if (MachineAt(host) is { } target)
            {
                Process.Causes.OnDatagram(target);
            }

            Process.Shared.Datagrams.Send(this, new Datagram(SourceFor(host), LocalPort, host, port, bytes));
        }

        return error;
    }

    /// <summary>Returns EAGAIN until <see cref="HostedSocket.CanReceive"/>. There is no datagram after a shutdown.</summary>
    public int Receive(bool peeks, out Datagram? next)
    {
        next = null;
        if (Error == 0 && _received.TryPeek(out next) && !peeks)
        {
            _used -= _received.Dequeue().Bytes.Length + OverheadBytes;
        }

        return next is null && !CanReceive() ? ErrorNumber.TryAgain : TakeError();
    }

    /// <summary>Joins or leaves a multicast group.</summary>
    public int Join(uint group, bool joins) => !MachineAddresses.IsMulticast(group) ? ErrorNumber.InvalidArgument
        : joins ? _groups.Add(group) ? 0 : ErrorNumber.AddressInUse
        : _groups.Remove(group) ? 0 : ErrorNumber.AddressNotAvailable;

    public bool Accepts(Datagram datagram) => LocalPort == datagram.TargetPort && Covers(datagram.Target)
        && (!MachineAddresses.IsMulticast(datagram.Target) || _groups.Contains(datagram.Target))
        && (!IsConnected || (RemoteAddress == datagram.Source && RemotePort == datagram.SourcePort));

    /// <summary>Returns false if the buffer is full.</summary>
    public bool TryDeliver(Datagram datagram)
    {
        if (_used >= Options.GetValueOrDefault(SocketOption.ReceiveBuffer, BufferBytes))
        {
            return false;
        }

        _used += datagram.Bytes.Length + OverheadBytes;
        bool isDescribed = this[SocketOption.PacketInformation] != 0 || this[SocketOption.PacketInformationV6] != 0;
        _received.Enqueue(isDescribed ? datagram with { IsDescribed = true } : datagram);
        RaiseEvents(SocketEvents.Read);
        return true;
    }

    /// <summary>Simulates an ICMP "port unreachable" reply from the peer.</summary>
    public void ReportRefusal()
    {
        Error = ErrorNumber.ConnectionRefused;
        RaiseEvents(SocketEvents.Read | SocketEvents.Error);
    }

    /// <summary>It takes effect even if it fails.</summary>
    public override int Shutdown(bool reads, bool writes) =>
        base.Shutdown(reads, writes) is var error && IsConnected ? error : ErrorNumber.NotConnected;

    public override void CompleteWrites() => _writesCompleted = true;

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

    protected override void OnFailedCall()
    {
        FaultMark? cause = MachineAt(RemoteAddress) is { } peer
            ? Process.Causes.OnError(FaultTrail.OfRefusal(Process.Causes, peer)?.Relay(), peer) : null;
        Process.Causes.Results?.OnFailure(cause);
    }

    private Machine? MachineAt(uint address) => Process.Machine.World.Machines.FirstOrDefault(one => MachineAddresses.Of(one) == address);

    private bool TryAutobind() => LocalPort != 0 || Process.Shared.Datagrams.TryBind(this, 0, 0);
}
