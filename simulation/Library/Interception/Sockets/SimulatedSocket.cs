// Each operation is one function that tries it without blocking. A blocking call repeats it whenever its thread has been woken, and an
// asynchronous one in a step of the task that has started it.

using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using LinuxAddress = SimGraph.Posix.Sockets.SocketAddress;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>A socket of the simulated Linux kernel, with the operations and the errors of .NET.</summary>
internal sealed class SimulatedSocket : IDisposable
{
    private const int WorkOfSocket = 60;
    private const int AddressLengthV6 = 28;

    private readonly List<Operation> _pending = [];
    private readonly SimulatedProcess _process = InterceptedRun.Current.Process;
    private readonly LedgerEntry _entry;
    private readonly bool _mayStay;

    private SimulatedSocket(HostedSocket socket, bool isPooled)
    {
        Socket = socket;
        socket.Changed += _ => PostAttempts();
        _process.Machine.World.ExtraWork += WorkOfSocket;
        _entry = _process.Incarnation.Ledger.Add(LedgerKind.Connection, "of a");
        _entry.DescribeState = () => $" {socket}";
        _mayStay = _entry.BelongsToProcess |= isPooled;
    }

    public delegate SocketError Attempt(ref int count);

    public HostedSocket Socket { get; }

    /// <summary>Creates the handle of a new socket.</summary>
    /// <param name="socket">The socket.</param>
    /// <param name="isPooled">Whether it is for the pool of an <c>HttpClient</c>, and so may outlive a stop.</param>
    public static SafeSocketHandle HandleOf(HostedSocket socket, bool isPooled = false) =>
        InterceptedRun.Current.AddHandle(new SimulatedSocket(socket, isPooled), static number =>
            new SafeSocketHandle(number, ownsHandle: false));

    /// <summary>Returns the socket of a handle, or ends the run if it is none of the running process.</summary>
    public static SimulatedSocket Of(SafeSocketHandle handle)
    {
        ObjectDisposedException.ThrowIf(handle.IsClosed, typeof(Socket));
        InterceptedRun run = InterceptedRun.Current;
        var found = run.Find(handle) as SimulatedSocket
            ?? throw run.Refuse("uses a socket that was opened outside the run", "open it in the run");
        return found._process.Program == run.Process.Program ? found
            : throw run.Refuse("uses a socket of another process", "open it in this one");
    }

    public static SocketError ErrorOf(int errno) => errno switch
    {
        0 => SocketError.Success,
        ErrorNumber.TryAgain or ErrorNumber.InProgress or ErrorNumber.AlreadyInProgress => SocketError.WouldBlock,
        ErrorNumber.AccessDenied => SocketError.AccessDenied,
        ErrorNumber.InvalidArgument => SocketError.InvalidArgument,
        ErrorNumber.BrokenPipe => SocketError.Shutdown,
        ErrorNumber.DestinationRequired => SocketError.DestinationAddressRequired,
        ErrorNumber.MessageTooLong => SocketError.MessageSize,
        ErrorNumber.NotSupported => SocketError.OperationNotSupported,
        ErrorNumber.AddressInUse => SocketError.AddressAlreadyInUse,
        ErrorNumber.AddressNotAvailable => SocketError.AddressNotAvailable,
        ErrorNumber.ConnectionAborted => SocketError.ConnectionAborted,
        ErrorNumber.ConnectionReset => SocketError.ConnectionReset,
        ErrorNumber.AlreadyConnected => SocketError.IsConnected,
        ErrorNumber.NotConnected => SocketError.NotConnected,
        ErrorNumber.TimedOut => SocketError.TimedOut,
        ErrorNumber.ConnectionRefused => SocketError.ConnectionRefused,
        ErrorNumber.HostUnreachable => SocketError.HostUnreachable,
        _ => SocketError.SocketError,
    };

    /// <summary>Writes the socket's own address or that of its peer, and returns its length.</summary>
    public int WriteAddress(bool ofPeer, Span<byte> target) => FromLinux(LinuxAddress.Of(Socket, ofPeer), target);

    public SocketError Bind(ReadOnlySpan<byte> address)
    {
        int error = Socket is UdpSocket udp ? udp.Bind(ToLinux(address)) : ((TcpSocket)Socket).Bind(ToLinux(address));

        // If this fails in the constructor of a UdpClient, only a finalizer can close the socket.
        _entry.BelongsToProcess = _mayStay || Socket.LocalPort == 0;
        return ErrorOf(error);
    }

    // The kernel's own entries in the ledger would only repeat that of the socket.
    public SocketError Listen(int backlog)
    {
        using SimulatedTask.Interruption asKernel = _process.Incarnation.EnsureOwnTask().Enter();
        return ErrorOf(Socket.Listen(backlog));
    }

    public SocketError Connect(ReadOnlySpan<byte> address)
    {
        using SimulatedTask.Interruption asKernel = _process.Incarnation.EnsureOwnTask().Enter();
        return ErrorOf(Socket is UdpSocket udp ? udp.Connect(ToLinux(address)) : ((TcpSocket)Socket).Connect(ToLinux(address)));
    }

    public SocketError Accept(out SafeSocketHandle? accepted)
    {
        StreamSocket? next = null;
        int error = Socket is StreamSocket listener ? listener.Accept(out next) : ErrorNumber.NotSupported;
        accepted = next is null ? null : HandleOf(next);
        return ErrorOf(error);
    }

    /// <summary>Sends the bytes after the first <paramref name="sent"/> ones.</summary>
    public SocketError Send(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> address, ref int sent)
    {
        if (Socket is not UdpSocket udp)
        {
            int error = ((StreamSocket)Socket).Send(bytes, ref sent);
            return ErrorOf(error == 0 && sent < bytes.Length ? Socket.TakeError() : error);
        }

        SocketError result = ErrorOf(udp.Send(bytes.ToArray(), address.IsEmpty ? [] : ToLinux(address)));
        sent = result == SocketError.Success ? bytes.Length : 0;
        return result;
    }

    public SocketError Receive(Span<byte> target, SocketFlags flags, Span<byte> sender, out int count)
    {
        count = 0;
        if (Socket is not UdpSocket udp)
        {
            return ErrorOf(((StreamSocket)Socket).Receive(target, flags.HasFlag(SocketFlags.Peek), out count));
        }

        int error = udp.Receive(flags.HasFlag(SocketFlags.Peek), out Datagram? next);
        next?.Bytes.AsSpan(0, count = Math.Min(next.Bytes.Length, target.Length)).CopyTo(target);
        if (next is not null && !sender.IsEmpty)
        {
            FromLinux(LinuxAddress.Of(udp.IsV6, next.Source, next.SourcePort), sender);
        }

        return ErrorOf(error);
    }

    public SocketError Receive(IList<ArraySegment<byte>> parts, SocketFlags flags, Span<byte> sender, out int count)
    {
        byte[] bytes = new byte[Math.Min(parts.Sum(static part => part.Count), Math.Max(1, Socket.Available))];
        SocketError error = Receive(bytes, flags, sender, out count);
        for ((int i, int done) = (0, 0); done < count; done += parts[i++].Count)
        {
            bytes.AsSpan(done, Math.Min(parts[i].Count, count - done)).CopyTo(parts[i]);
        }

        return error;
    }

    /// <summary>Blocks if a blocking call must be repeated. Otherwise returns false, and may change the error.</summary>
    public bool Repeats(ref SocketError error, Func<bool> isReady, int milliseconds)
    {
        if (error != SocketError.WouldBlock || Socket.IsNonBlocking)
        {
            return false;
        }

        bool IsOver() => Socket.IsClosed || isReady();
        bool isInTime = InterceptedRun.Current.Waits.Wait(
            $"the {Socket}", TimeSpan.FromMilliseconds(milliseconds), IsOver, IsOver, isInterruptible: false);
        error = Socket.IsClosed ? SocketError.Interrupted : isInTime ? error : SocketError.TimedOut;
        return error == SocketError.WouldBlock;
    }

    /// <summary>Starts an asynchronous operation. Those of one direction end in their order.</summary>
    public SocketError Start(SocketAsyncEventArgs args, bool writes, Attempt attempt, CancellationToken token)
    {
        var operation = new Operation(this, args, writes, attempt, InterceptedRun.Current.EnsureTask());
        SocketError error = token.IsCancellationRequested ? SocketError.OperationAborted
            : _pending.Exists(other => other.Writes == writes) ? SocketError.WouldBlock : operation.Try();
        if (error != SocketError.WouldBlock)
        {
            FinishOperationSync(args, error, operation.Count, SocketFlags.None);
            return error;
        }

        // Like work of the thread pool, the operation belongs to the process.
        operation.Owner.MayBeOutlived = true;
        _pending.Add(operation);
        operation.Cancellation = token.UnsafeRegister(static pending => ((Operation)pending!).Abort(), operation);
        return SocketError.IOPending;
    }

    public void Close()
    {
        if (!Socket.IsClosed && _process.IsRunning)
        {
            // As on Linux, a close that cancels an operation resets the connection, unless the socket was shut down.
            Socket.Linger = _pending.Count > 0 && Socket is TcpSocket { IsBroken: false } ? 0 : Socket.Linger;
            Socket.Close();
            _process.Incarnation.Ledger.Remove(_entry);
            Array.ForEach([.. _pending], static operation => operation.Abort());
        }
    }

    /// <summary>On Windows, an unfinished operation would keep its run in memory.</summary>
    public void Dispose() => _pending.ForEach(static operation => Complete(operation.Args));

    // Socket addresses differ between systems only in their first two bytes.
    private static byte[] ToLinux(ReadOnlySpan<byte> address) =>
        [address.Length >= AddressLengthV6 ? LinuxAddress.FamilyV6 : LinuxAddress.FamilyV4, 0, .. address[2..]];

    private int FromLinux(byte[] address, Span<byte> target)
    {
        address.CopyTo(target);
        new System.Net.SocketAddress(Socket.IsV6 ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork)
            .Buffer.Span[..2].CopyTo(target);
        return address.Length;
    }

    private void PostAttempts()
    {
        if (_pending.Count > 0)
        {
            (Socket.CanReceive() || Socket.Error != 0 ? _pending.Find(static one => !one.Writes) : null)?.Post();
            (Socket.CanSend() ? _pending.Find(static one => one.Writes) : null)?.Post();
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void Complete(SocketAsyncEventArgs args);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void FinishOperationSync(SocketAsyncEventArgs args, SocketError error, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void FinishOperationAsyncSuccess(SocketAsyncEventArgs args, int count, SocketFlags flags);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void FinishOperationAsyncFailure(SocketAsyncEventArgs args, SocketError error, int count, SocketFlags flags);

    private sealed class Operation(SimulatedSocket socket, SocketAsyncEventArgs args, bool writes, Attempt attempt, SimulatedTask owner)
    {
        private int _count;
        private bool _isPosted;
        private bool _isAborted;

        public SocketAsyncEventArgs Args => args;

        public bool Writes => writes;

        public SimulatedTask Owner => owner;

        public int Count => _count;

        public CancellationTokenRegistration Cancellation { get; set; }

        public SocketError Try() => attempt(ref _count);

        public void Abort()
        {
            _isAborted = true;
            Post();
        }

        // The callback may change the ExecutionContext, which the real pool resets after each item.
        public void Post()
        {
            if (!_isPosted)
            {
                _isPosted = true;
                owner.Post(static self =>
                    ExecutionContext.Run(ExecutionContext.Capture()!, static one => ((Operation)one!).Continue(), self), this);
            }
        }

        private void Continue()
        {
            SocketError error = _isAborted ? SocketError.OperationAborted : Try();
            if (error == SocketError.WouldBlock)
            {
                _isPosted = false;
                return;
            }

            socket._pending.Remove(this);
            Cancellation.Unregister();
            socket.PostAttempts();
            if (error == SocketError.Success)
            {
                FinishOperationAsyncSuccess(args, _count, SocketFlags.None);
            }
            else
            {
                FinishOperationAsyncFailure(args, error, _count, SocketFlags.None);
            }
        }
    }
}
