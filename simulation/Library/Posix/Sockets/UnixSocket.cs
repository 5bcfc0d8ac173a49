using System.Numerics;
using SimGraph.Posix.Files;

namespace SimGraph.Posix.Sockets;

/// <summary>A Unix domain stream socket. It writes directly into its peer's buffer, so network faults do not affect it.</summary>
internal sealed class UnixSocket(MachineProgram process) : StreamSocket(process, isV6: false)
{
    /// <summary>PIPE_BUF: a pipe does not split a write of up to this length.</summary>
    public const int AtomicBytes = 4096;

    // The default of net.core.wmem_default.
    private const int BufferBytes = 212_992;

    private readonly ReceivedBytes _received = new();
    private readonly Queue<StreamSocket> _backlog = new();
    private readonly Queue<(long Start, long End, OpenFile[] Files)> _passed = new();
    private long _taken;
    private OpenFile[] _arrived = [];
    private int? _backlogLimit;
    private object? _key;
    private bool _hasEnded;
    private int _capacity = BufferBytes;

    /// <summary>False for other socket types. The framework creates such a socket to detect support, so only using it is refused.</summary>
    public bool IsStream => Type == 1;

    /// <summary>The process that the peer sees in SO_PEERCRED.</summary>
    public int Owner { get; set; }

    /// <summary>Whether this is an end of an anonymous pipe, which the framework also uses through a socket.</summary>
    public bool IsPipe { get; private init; }

    public bool IsWriteEnd { get; private init; }

    /// <summary>The capacity of a pipe, which Linux rounds up to a power of two.</summary>
    public int PipeBytes
    {
        get => _capacity;
        set => _capacity = Peer!._capacity = (int)BitOperations.RoundUpToPowerOf2((uint)Math.Clamp(value, AtomicBytes, 1 << 30));
    }

    /// <summary>A path, an abstract name (which begins with a zero), or empty.</summary>
    public string Name { get; private set; } = string.Empty;

    public UnixSocket? Peer { get; private set; }

    /// <summary>Whether either end has shut this direction down. An empty send fails only then.</summary>
    public bool HasCompletedWrites { get; private set; }

    public bool IsBacklogFull => IsListening && !_hasEnded && _backlog.Count > _backlogLimit;

    public override bool IsListening => _backlogLimit is not null && !IsClosed;

    public override bool IsBroken => HasCompletedWrites || Peer is { _hasEnded: true };

    public override int Available => _received.Length;

    public override bool CanRead => Available > 0 || _hasEnded || _backlog.Count > 0;

    public override bool CanWrite => !IsListening && (Peer is null || IsBroken || Room >= (IsPipe ? AtomicBytes : 1));

    public override bool IsHungUp => (Peer is null && !IsListening) || (_hasEnded && HasCompletedWrites);

    public override PollEvents Poll => !IsPipe ? base.Poll
        : IsWriteEnd ? (Room >= AtomicBytes ? PollEvents.Out : 0) | (IsBroken ? PollEvents.Error : 0)
        : (Available > 0 ? PollEvents.In : 0) | (_hasEnded ? PollEvents.HangUp : 0);

    protected override bool IsAtEnd => _hasEnded;

    private int Room => Math.Max(0, _capacity - Peer!.Available);

    public static (UnixSocket Reader, UnixSocket Writer) CreatePipe(MachineProgram process)
    {
        var reader = new UnixSocket(process) { IsPipe = true, IsConnected = true };
        reader.Peer = new UnixSocket(process) { IsPipe = true, IsWriteEnd = true, IsConnected = true, Peer = reader };
        reader.PipeBytes = 64 * 1024;
        return (reader, reader.Peer);
    }

    /// <summary>A pair of any type other than a stream keeps the boundaries of its messages.</summary>
    public static (UnixSocket First, UnixSocket Second) CreatePair(MachineProgram process, int type, int owner)
    {
        var first = new UnixSocket(process) { Type = type, Owner = owner, IsConnected = true };
        first.Peer = new UnixSocket(process) { Type = type, Owner = owner, IsConnected = true, Peer = first };
        return (first, first.Peer);
    }

    public override string ToString() => IsPipe ? "pipe" : $"Unix socket {(Name.Length > 0 ? Name : Peer?.Name)}".Replace('\0', '@');

    /// <summary>A path becomes a file on the simulated disk. As on Linux, it outlives a crash and makes the next bind fail.</summary>
    /// <param name="name">A path or an abstract name.</param>
    /// <param name="path">The same, but a path is complete.</param>
    /// <param name="umask">The permissions that the file does not get.</param>
    public FileOperation Bind(string name, string path, int umask)
    {
        const int AllPermissions = 0b111_111_111;
        if (name is [] or ['\0', ..])
        {
            return FileOperation.Ends(Name.Length > 0 || name.Length == 0 ? ErrorNumber.InvalidArgument : Claim(name, name));
        }

        int error = Resolve(path, followsLast: false, out string place);
        error = error != 0 || Name.Length == 0 ? error
            : Process.Files.Exists(place) ? ErrorNumber.AddressInUse : ErrorNumber.InvalidArgument;
        return error != 0 ? FileOperation.Ends(error) : FileOperation.Waits(async () =>
        {
            long result = await Process.Files.RunAsync(Process.Files.CreateNode(place, NodeStatus.Socket, AllPermissions & ~umask));
            return result == 0 ? -Claim(name, (object?)MachineFiles.Find(Process.Machine, place) ?? place)
                : result == -ErrorNumber.FileExists ? -ErrorNumber.AddressInUse
                : result;
        });
    }

    /// <summary>Binds to a free abstract name of five hexadecimal digits, unless the socket has a name.</summary>
    public void BindAutomatically()
    {
        for (int number = Process.UnixSockets.Count; Name.Length == 0; number++)
        {
            string name = $"\0{number:x5}";
            Claim(name, name);
        }
    }

    /// <summary>Lets files travel with the bytes that were just sent. The peer holds a reference to each until they are received.</summary>
    public void Pass(OpenFile[] files, int bytes)
    {
        long end = Peer!._taken + Peer.Available;
        Peer._passed.Enqueue((end - bytes, end, Retain(files)));
    }

    /// <summary>Hands over the references to the files that have arrived with the latest receive.</summary>
    public OpenFile[] TakeArrived()
    {
        OpenFile[] files = _arrived;
        _arrived = [];
        return files;
    }

    public override int Listen(int backlog)
    {
        if (Name.Length == 0 || IsConnected)
        {
            return ErrorNumber.InvalidArgument;
        }

        _backlogLimit = LimitOf(backlog);
        return 0;
    }

    /// <summary>Returns EAGAIN while the backlog of <paramref name="listener"/> is full.</summary>
    /// <param name="name">A path or an abstract name.</param>
    /// <param name="listener">The socket that is bound to the name.</param>
    public int Connect(string name, out UnixSocket? listener)
    {
        object? key = name is [] or ['\0', ..] ? name
            : Resolve(name, followsLast: true, out string place) == 0 ? MachineFiles.Node(Process.Machine, place)
            : null;
        listener = key is null ? null : Process.UnixSockets.GetValueOrDefault(key);
        int error = key is null ? ErrorNumber.NoSuchFile
            : listener is not { IsListening: true, _hasEnded: false } ? ErrorNumber.ConnectionRefused
            : !IsStream ? ErrorNumber.WrongProtocolType
            : listener.IsBacklogFull ? ErrorNumber.TryAgain
            : IsConnected ? ErrorNumber.AlreadyConnected
            : IsListening ? ErrorNumber.InvalidArgument
            : 0;
        if (error == 0)
        {
            Peer = new UnixSocket(Process) { Name = listener!.Name, Owner = listener.Owner, Peer = this, IsConnected = true };
            IsConnected = true;
            listener._backlog.Enqueue(Peer);
            listener.RaiseEvents(SocketEvents.Read);
        }

        return error;
    }

    /// <summary>A shutdown ends only an accept that would block.</summary>
    public override bool CanAccept() => _backlog.Count > 0 || !IsListening || (_hasEnded && !IsNonBlocking);

    public override void CompleteWrites()
    {
        HasCompletedWrites = true;
        Peer?.EndReading();
    }

    public override void EndReading()
    {
        _hasEnded = true;
        Peer?.HasCompletedWrites = true;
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

    public override async ValueTask<int> CloseAsync()
    {
        OpenFile[] unreceived =
            [.. _backlog.Cast<UnixSocket>().Append(this).SelectMany(static one => one._passed).SelectMany(static one => one.Files)];
        Close();
        await ReleaseAllAsync([.. TakeArrived(), .. unreceived]);
        return 0;
    }

    protected override bool TryAccept(out StreamSocket? accepted)
    {
        bool wasFull = IsBacklogFull;
        _backlog.TryDequeue(out accepted);
        if (wasFull)
        {
            Process.CheckWaits();
        }

        return accepted is not null;
    }

    protected override int Take(Span<byte> target, bool peeks)
    {
        bool wasFull = Peer is { CanWrite: false };

        // A receive ends with the bytes that carry files.
        bool hasFiles = _passed.TryPeek(out var next);
        target = hasFiles ? target[..(int)Math.Min(target.Length, next.End - _taken)] : target;
        int before = Available;
        int count = IsStream ? _received.Take(target, peeks) : _received.TakeMessage(target, peeks);
        _taken += before - Available;
        if (hasFiles && _taken + (peeks ? count : 0) > next.Start)
        {
            _arrived = [.. _arrived, .. peeks ? Retain(next.Files) : _passed.Dequeue().Files];
        }

        if (wasFull)
        {
            Peer!.RaiseEvents(SocketEvents.Write);
        }

        return count;
    }

    protected override int Put(ReadOnlySpan<byte> bytes)
    {
        int count = !IsStream ? (Room > 0 ? bytes.Length : 0)
            : IsPipe && bytes.Length <= AtomicBytes && Room < bytes.Length ? 0
            : Math.Min(bytes.Length, Room);
        if (count > 0)
        {
            Peer!._received.Add(bytes[..count]);
            Peer.RaiseEvents(SocketEvents.Read);
        }

        return count;
    }

    private int Resolve(string path, bool followsLast, out string place) =>
        MachineFiles.Resolve(Process.Machine, Process.Files.Lower, path, followsLast, out place);

    // The key is the inode of the socket file, or the abstract name.
    private int Claim(string name, object key)
    {
        if (!Process.UnixSockets.TryAdd(key, this))
        {
            return ErrorNumber.AddressInUse;
        }

        (Name, _key) = (name, key);
        return 0;
    }
}
