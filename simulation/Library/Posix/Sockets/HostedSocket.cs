namespace SimGraph.Posix.Sockets;

/// <summary>State common to all sockets: readiness, blocking mode and a pending error. Only the running thread accesses it.</summary>
internal abstract class HostedSocket(MachineProgram process, bool isV6) : OpenFile
{
    public MachineProgram Process => process;

    public bool IsV6 => isV6;

    /// <summary>SO_TYPE: 1 for a stream, 2 for datagrams.</summary>
    public int Type { get; init; } = 1;

    /// <summary>The timeout of blocking receives, in milliseconds.</summary>
    public int ReceiveTimeout { get; set; } = Timeout.Infinite;

    /// <summary>The timeout of blocking sends and connects, in milliseconds.</summary>
    public int SendTimeout { get; set; } = Timeout.Infinite;

    /// <summary>SO_LINGER in seconds, or null if it is off.</summary>
    public int? Linger { get; set; }

    /// <summary>The options that the program has set.</summary>
    public Dictionary<SocketOption, int> Options { get; } = [];

    /// <summary>For UDP, SO_REUSEADDR lets sockets share a port, as SO_REUSEPORT does.</summary>
    public bool ReusesAddress => this[SocketOption.ReuseAddress] != 0 || (this is UdpSocket && this[SocketOption.ReuseOnlyAddress] != 0);

    private bool IsV6Only => IsV6 && Options.GetValueOrDefault(SocketOption.V6Only) != 0;

    public uint LocalAddress { get; set; }

    public int LocalPort { get; set; }

    public uint RemoteAddress { get; protected set; }

    public int RemotePort { get; protected set; }

    /// <summary>If it stands in for a Unix socket: the path that the program sees as the address of its peer.</summary>
    public string? UnixPeer { get; init; }

    public bool IsConnected { get; protected set; }

    /// <summary>Whether <c>getpeername</c> succeeds.</summary>
    public virtual bool HasPeerAddress => IsConnected;

    public bool IsClosed { get; protected set; }

    /// <summary>The errno that the next call reports, or 0.</summary>
    public int Error { get; protected set; }

    /// <summary>The user data that the event port reports with this socket's events; null while the socket is not registered.</summary>
    public nint? Watch { get; set; }

    public abstract int Available { get; }

    public abstract bool CanRead { get; }

    public abstract bool CanWrite { get; }

    /// <summary>POLLHUP: neither direction carries bytes.</summary>
    public virtual bool IsHungUp => false;

    /// <summary>The current readiness, which is reported when the socket is registered with the event port.</summary>
    public SocketEvents Ready => (CanRead ? SocketEvents.Read : SocketEvents.None) | (CanWrite ? SocketEvents.Write : SocketEvents.None);

    /// <summary>The readiness that <c>poll</c> reports.</summary>
    public virtual PollEvents Poll => (CanRead ? PollEvents.In : 0) | (CanWrite ? PollEvents.Out : 0) | (Error != 0 ? PollEvents.Error : 0)
        | (IsHungUp ? PollEvents.HangUp : 0) | (IsAtEnd ? PollEvents.ReadHangUp : 0);

    /// <summary>Whether no more bytes arrive.</summary>
    protected abstract bool IsAtEnd { get; }

    /// <summary>The value of an option, or its default.</summary>
    public int this[SocketOption option]
    {
        get => option == SocketOption.Type ? Type
            : option == SocketOption.IsListening ? (this is StreamSocket { IsListening: true } ? 1 : 0)
            : Options.GetValueOrDefault(option, option.Default);
        set
        {
            // Linux doubles a buffer size, to leave room for its bookkeeping.
            Options[option] = option.IsBuffer ? (int)Math.Min(2L * value, int.MaxValue) : value;
            OnOptionChanged();
        }
    }

    /// <summary>Whether the socket is bound to this address of its machine, or to a wildcard that includes it.</summary>
    public bool Covers(uint address) =>
        LocalAddress != 0 ? LocalAddress == address : address == MachineAddresses.LoopbackV6 ? IsV6 : !IsV6Only;

    /// <summary>Whether binding this socket to an address collides with another socket on the same port.</summary>
    public bool Collides(uint address, HostedSocket other) => (address, other.LocalAddress) switch
    {
        _ when ReusesAddress && other.ReusesAddress => false,
        (not 0, _) => other.Covers(address),
        (_, not 0) => Covers(other.LocalAddress),
        _ => (IsV6 && other.IsV6) || !(IsV6Only || other.IsV6Only),
    };

    /// <summary>The source address of packets to a target.</summary>
    public uint SourceFor(uint target) => LocalAddress != 0 ? LocalAddress
        : target == MachineAddresses.LoopbackV6 ? target
        : MachineAddresses.IsLoopback(target) ? MachineAddresses.Loopback
        : MachineAddresses.Of(Process.Machine);

    /// <summary>A socket that is bound to a loopback address cannot send to another machine.</summary>
    public bool CanReach(uint target) => !MachineAddresses.IsLoopback(LocalAddress) || MachineAddresses.IsLocal(Process.Machine, target);

    public bool CanReceive() => CanRead || IsClosed;

    public bool CanSend() => CanWrite || IsClosed;

    /// <summary>Returns and clears the pending error.</summary>
    public int TakeError()
    {
        int error = Error;
        Error = 0;
        if (error != 0)
        {
            OnFailedCall();
        }

        return error;
    }

    public void RaiseEvents(SocketEvents events)
    {
        if (events != SocketEvents.None)
        {
            process.OnEvents(this, events);
        }

        Notify(events);
        process.CheckWaits();
    }

    /// <summary>Returns an errno, or 0, as do the other operations. None of them blocks.</summary>
    public virtual int Listen(int backlog) => ErrorNumber.NotSupported;

    public virtual int Shutdown(bool reads, bool writes)
    {
        if (writes)
        {
            CompleteWrites();
        }

        if (reads)
        {
            EndReading();
        }

        return 0;
    }

    /// <summary>Shuts down the sending direction.</summary>
    public abstract void CompleteWrites();

    /// <summary>Shuts down the receiving direction.</summary>
    public abstract void EndReading();

    /// <summary>Wakes the calls that block on the socket, which the framework is about to close.</summary>
    public virtual void Disconnect()
    {
        CompleteWrites();
        EndReading();
    }

    /// <summary>Data that the program has already written is still sent.</summary>
    public abstract void Close();

    public override ValueTask<int> CloseAsync()
    {
        Close();
        return default;
    }

    /// <summary>Called when a call returns the error of the socket.</summary>
    protected virtual void OnFailedCall()
    {
    }

    protected virtual void OnOptionChanged()
    {
    }
}
