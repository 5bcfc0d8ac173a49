using System.Net.Sockets;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Interception.Files;
using SimGraph.Simulation.Kernel;
using static SimGraph.Simulation.Interception.Sockets.SocketErrors;
using LinuxAddress = SimGraph.Posix.Sockets.SocketAddress;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>
/// The number of a socket or pipe of the simulated Linux kernel, to which any number of handles may refer. Each operation is tried once,
/// and does not wait for the peer.
/// </summary>
internal sealed class SocketDescriptor : IDisposable
{
    private const int WorkOfSocket = 60, Umask = 0b000_010_010;

    // .NET also passes MSG_DONTWAIT and MSG_ERRQUEUE, for which it has no names.
    private const SocketFlags KnownFlags = SocketFlags.OutOfBand | SocketFlags.Peek | SocketFlags.DontRoute | SocketFlags.Truncated
        | SocketFlags.ControlDataTruncated | (SocketFlags)0x3000;

    private readonly LedgerEntry _entry;
    private readonly SafeSocketHandle _number;
    private UnixSocket? _listener;

    /// <param name="socket">A new socket of the running process.</param>
    /// <param name="isPooled">Whether it is for the pool of an <c>HttpClient</c>, and so may outlive a stop.</param>
    public SocketDescriptor(HostedSocket socket, bool isPooled = false)
    {
        Socket = socket;
        Process.Machine.World.ExtraWork += WorkOfSocket;
        Process.Part<OpenSockets>().Add(socket);
        _entry = Process.Incarnation.Ledger.Add(LedgerKind.Connection, "of a");
        _entry.DescribeState = () => $" {socket}";
        MayStay = _entry.BelongsToProcess |= isPooled;
        _number = Run.AddHandle(this, static number => new SafeSocketHandle(number, ownsHandle: false));
    }

    public HostedSocket Socket { get; }

    public SimulatedProcess Process { get; } = Run.Process;

    public bool MayStay { get; }

    public nint Number => _number.DangerousGetHandle();

    /// <summary>The open handles of .NET that have this number.</summary>
    public List<SimulatedSocket> Handles { get; } = [];

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Returns null if the number is real, or that of a file.</summary>
    public static SocketDescriptor? Find(nint number) => Run.HandleOf(number) is { } known ? Run.Find(known) as SocketDescriptor : null;

    public SocketError Bind(ReadOnlySpan<byte> address)
    {
        int error = SocketAddresses.ToLinux(Socket, address, out byte[] own);
        error = error != 0 ? error : Socket switch
        {
            UdpSocket udp => udp.Bind(own),
            TcpSocket tcp => tcp.Bind(own),
            _ => Bind((UnixSocket)Socket, LinuxAddress.ReadUnix(own)),
        };

        // If this fails in the constructor of a UdpClient, only a finalizer can close the socket.
        _entry.BelongsToProcess = MayStay || (Socket.LocalPort == 0 && Socket is not UnixSocket);
        return ErrorOf(error);
    }

    // The kernel's own entries in the ledger would only repeat that of the socket.
    public SocketError Listen(int backlog)
    {
        using SimulatedTask.Interruption asKernel = Process.Incarnation.EnsureOwnTask().Enter();
        int error = Socket.Listen(backlog);
        if (error == 0)
        {
            Process.Program.OnListen();
        }

        return ErrorOf(error);
    }

    /// <summary>After <see cref="SocketError.WouldBlock"/>, a further call gives the result once <see cref="CanEndConnect"/>.</summary>
    public SocketError Connect(ReadOnlySpan<byte> address)
    {
        int error = SocketAddresses.ToLinux(Socket, address, out byte[] peer);
        using SimulatedTask.Interruption asKernel = Process.Incarnation.EnsureOwnTask().Enter();
        return ErrorOf(error != 0 ? error : Socket switch
        {
            UdpSocket udp => udp.Connect(peer),
            TcpSocket tcp => tcp.Connect(peer),
            _ => Connect((UnixSocket)Socket, LinuxAddress.ReadUnix(peer)),
        });
    }

    /// <summary>Returns the result of a connect as .NET reads it from a socket that does not block.</summary>
    public SocketError EndConnect() => ErrorOf(Socket.TakeError());

    public bool CanEndConnect() => Socket is not TcpSocket { IsConnecting: true } && _listener is not { IsBacklogFull: true };

    public SocketError Accept(out SafeSocketHandle? accepted)
    {
        StreamSocket? next = null;
        int error = Socket is StreamSocket listener ? listener.Accept(out next) : ErrorNumber.NotSupported;
        accepted = next is null ? null : new SafeSocketHandle(new SocketDescriptor(next).Number, ownsHandle: true);
        return ErrorOf(error);
    }

    /// <summary>Sends the bytes after the first <paramref name="sent"/> ones.</summary>
    public SocketError Send(ReadOnlySpan<byte> bytes, SocketFlags flags, ReadOnlySpan<byte> address, ref int sent)
    {
        if ((flags & ~KnownFlags) != 0 || flags.HasFlag(SocketFlags.OutOfBand))
        {
            return (flags & ~KnownFlags) != 0 || Socket is UdpSocket ? SocketError.OperationNotSupported
                : throw Run.Refuse("sends urgent data, which is not simulated");
        }

        if (Socket is UdpSocket udp)
        {
            byte[] peer = [];
            int refusal = address.IsEmpty ? 0 : SocketAddresses.ToLinux(udp, address, out peer);
            SocketError result = ErrorOf(refusal != 0 ? refusal : udp.Send(bytes.ToArray(), peer));
            sent = result == SocketError.Success ? bytes.Length : 0;
            return result;
        }

        // After the first byte, only a further call reports an error.
        (var stream, int none) = ((StreamSocket)Socket, 0);
        int error = stream.Send(bytes, ref sent);
        return ErrorOf(error == 0 && sent < bytes.Length ? stream.Send(bytes[sent..], ref none) : error);
    }

    /// <summary>As in .NET, an empty buffer waits for data, and leaves it where it is.</summary>
    public SocketError Receive(Span<byte> target, SocketFlags flags, out Receipt receipt)
    {
        SocketError error = ReceiveMessage(target, target.IsEmpty ? flags | SocketFlags.Peek : flags, out receipt);
        receipt = !target.IsEmpty ? receipt
            : receipt with { Count = 0, Flags = receipt.Datagram?.Bytes.Length > 1 ? SocketFlags.Truncated : SocketFlags.None };
        return error;
    }

    public SocketError Receive(IList<ArraySegment<byte>> parts, SocketFlags flags, out Receipt receipt)
    {
        byte[] bytes = new byte[Math.Min(parts.Sum(static part => part.Count), Math.Max(1, Socket.Available))];
        SocketError error = ReceiveMessage(bytes, flags, out receipt);
        int count = Math.Min(receipt.Count, bytes.Length);
        for ((int i, int done) = (0, 0); done < count; done += parts[i++].Count)
        {
            bytes.AsSpan(done, Math.Min(parts[i].Count, count - done)).CopyTo(parts[i]);
        }

        return error;
    }

    public SocketError ReceiveMessage(Span<byte> target, SocketFlags flags, out Receipt receipt)
    {
        receipt = new(Socket);
        if ((flags & ~KnownFlags) != 0 || (flags.HasFlag(SocketFlags.OutOfBand) && Socket is StreamSocket))
        {
            return (flags & ~KnownFlags) != 0 ? SocketError.OperationNotSupported : SocketError.InvalidArgument;
        }

        if (Socket is not UdpSocket udp)
        {
            int result = ((StreamSocket)Socket).Receive(target, flags.HasFlag(SocketFlags.Peek), out int count);
            receipt = new(Socket, count);
            return ErrorOf(result);
        }

        int error = udp.Receive(flags.HasFlag(SocketFlags.Peek), out Datagram? next);
        if (next is { Bytes.Length: var length })
        {
            int fitting = Math.Min(length, target.Length);
            next.Bytes.AsSpan(0, fitting).CopyTo(target);
            receipt = new(udp, flags.HasFlag(SocketFlags.Truncated) ? length : fitting, fitting < length ? SocketFlags.Truncated : 0, next);
        }

        return ErrorOf(error);
    }

    public void Close(bool resets)
    {
        if (!Socket.IsClosed && Process.IsRunning)
        {
            Socket.Linger = resets ? 0 : Socket.Linger;
            Socket.Close();
            Process.Part<OpenSockets>().Remove(Socket);
            Process.Incarnation.Ledger.Remove(_entry);
            ForgetIfUnused();
        }
    }

    /// <summary>Frees the number once nothing can use it.</summary>
    public void ForgetIfUnused()
    {
        if (Socket.IsClosed && Handles.Count == 0)
        {
            Run.Remove(_number);
        }
    }

    /// <summary>On Windows, an unfinished operation would keep its run in memory.</summary>
    public void Dispose()
    {
        Handles.ForEach(static handle => handle.Abandon());
        _number.Dispose();
    }

    private static int Bind(UnixSocket socket, string name) =>
        (int)-Run.Waits.Await("the disk", FileCalls.StartAsync(socket.Bind(name, PathOf(name), Umask)));

    private static string PathOf(string name) => name is [] or ['\0', ..] ? name : $"/{MachineFiles.Decode(Places.Of(name))}";

    // The servers of the real computer do not run on a machine, even if it can see their files.
    private int Connect(UnixSocket socket, string name) => socket.Connect(PathOf(name), out _listener) is var error
        && error == ErrorNumber.NoSuchFile && Path.Exists(name) ? ErrorNumber.ConnectionRefused : error;
}
