namespace SimGraph.Hosting.Linux.Sockets;

/// <summary>A Unix domain stream socket. It writes directly into its peer's buffer, so network faults do not affect it.</summary>
internal sealed class UnixSocket(MachineProgram process) : StreamSocket(process, isV6: false)
{
    // The default of net.core.wmem_default.
    private const int BufferBytes = 212_992;

    private readonly ReceivedBytes _received = new();
    private readonly Queue<StreamSocket> _backlog = new();
    private int? _backlogLimit;
    private object? _key;
    private bool _hasEnded;

    /// <summary>False for other socket types. The framework creates such a socket to detect support, so only using it is refused.</summary>
    public bool IsStream { get; init; } = true;

    /// <summary>Whether this is an end of an anonymous pipe, which the framework also uses through a socket.</summary>
    public bool IsPipe { get; private init; }

    /// <summary>A path, an abstract name (which begins with a zero), or empty.</summary>
    public string Name { get; private set; } = string.Empty;

    public UnixSocket? Peer { get; private set; }

    public bool IsBacklogFull => IsListening && _backlog.Count > _backlogLimit;

    public override bool IsListening => _backlogLimit is not null && !_hasEnded;

    public override bool IsBroken => Peer is { _hasEnded: true };

    public override int Available => _received.Length;

    public override bool CanRead => Available > 0 || _hasEnded || _backlog.Count > 0;

    public override bool CanWrite => !IsListening && (Peer is null || IsBroken || Peer.Available < BufferBytes);

    public override bool IsHungUp => !IsListening && (Peer is null || (_hasEnded && IsBroken));

    public static (UnixSocket Reader, UnixSocket Writer) CreatePipe(MachineProgram process)
    {
        var reader = new UnixSocket(process) { IsPipe = true, IsConnected = true };
        reader.Peer = new UnixSocket(process) { IsPipe = true, IsConnected = true, Peer = reader };
        return (reader, reader.Peer);
    }

    public override string ToString() => IsPipe ? "pipe" : $"Unix socket {(Name.Length > 0 ? Name : Peer?.Name)}".Replace('\0', '@');

    /// <param name="name">The address to bind to.</param>
    /// <param name="key">The inode of the socket file, or the abstract name.</param>
    public bool TryBind(string name, object key)
    {
        if (!Process.UnixSockets.TryAdd(key, this))
        {
            return false;
        }

        (Name, _key) = (name, key);
        return true;
    }

    public void Listen(int backlog) => _backlogLimit = LimitOf(backlog);

    public void Connect(UnixSocket listener)
    {
        Peer = new UnixSocket(Process) { Name = listener.Name, Peer = this, IsConnected = true };
        IsConnected = true;
        listener._backlog.Enqueue(Peer);
        listener.RaiseEvents(SocketEvents.Read);
    }

    public override bool TryAccept(out StreamSocket? accepted) => _backlog.TryDequeue(out accepted);

    public override int Receive(Span<byte> target, bool peeks)
    {
        bool wasFull = Available == BufferBytes;
        int count = _received.Take(target, peeks);
        if (wasFull)
        {
            Peer!.RaiseEvents(SocketEvents.Write);
        }

        return count;
    }

    public override int Send(ReadOnlySpan<byte> bytes)
    {
        int count = Math.Min(bytes.Length, BufferBytes - Peer!.Available);
        if (count > 0)
        {
            Peer._received.Add(bytes[..count]);
            Peer.RaiseEvents(SocketEvents.Read);
        }

        return count;
    }

    public override void CompleteWrites() => Peer?.EndReading();

    public override void EndReading()
    {
        _hasEnded = true;
        RaiseEvents(SocketEvents.Read | SocketEvents.ReadClosed);
        Peer?.RaiseEvents(SocketEvents.Write);
    }

    public override void Close()
    {
        IsClosed = true;
        Watch = null;
        if (_key is not null)
        {
            Process.UnixSockets.Remove(_key);
        }

        if (Available > 0 && !IsPipe)
        {
            Peer!.Error = ErrorNumber.ConnectionReset;
        }

        EndReading();
        CompleteWrites();
        while (_backlog.TryDequeue(out StreamSocket? waiting))
        {
            ((UnixSocket)waiting).Peer!.Error = ErrorNumber.ConnectionReset;
            waiting.Close();
        }
    }
}
