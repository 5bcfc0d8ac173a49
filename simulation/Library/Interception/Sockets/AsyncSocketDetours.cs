using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.HandleState;
using static SimGraph.Simulation.Interception.Sockets.SimulatedSocket;
using static SimGraph.Simulation.Interception.Sockets.SocketDetours;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The asynchronous operations of a socket.</summary>
internal static class AsyncSocketDetours
{
    public const string Args = "System.Net.Sockets.SocketAsyncEventArgs, System.Net.Sockets";

    [Replaces(Args, "DoOperationConnect")]
    private static SocketError Connect(SocketAsyncEventArgs args, SafeSocketHandle handle, CancellationToken token)
    {
        SimulatedSocket socket = Of(handle);
        SocketError result = token.IsCancellationRequested ? SocketError.OperationAborted
            : NoteConnect(handle, socket.Descriptor.Connect(AddressIn(args).Buffer.Span[..AddressIn(args).Size]));
        SocketError Attempt(ref int sent, ref SocketFlags flags)
        {
            bool hasEnded = result == SocketError.WouldBlock && socket.Descriptor.CanEndConnect();
            result = hasEnded ? NoteConnect(handle, socket.Descriptor.EndConnect()) : result;
            SocketError error =
                result == SocketError.Success && args.Count > 0 ? socket.Descriptor.Send(BufferOf(args), 0, [], ref sent) : result;
            socket.HasUnblocked = error == SocketError.WouldBlock || socket.IsNonBlocking;
            return error;
        }

        // A Unix socket that must not block does not wait for room in the backlog.
        return result == SocketError.WouldBlock && socket.Socket is Posix.Sockets.UnixSocket
            ? new SocketOperation(socket, args, writes: true, Attempt).Finish(result)
            : socket.Start(args, writes: true, Attempt, token);
    }

    [Replaces(Args, "DoOperationConnectEx")]
    private static SocketError Connect(SocketAsyncEventArgs args, Socket socket, SafeSocketHandle handle, CancellationToken token) =>
        Connect(args, handle, token);

    [Replaces(Args, "DoOperationAccept")]
    private static SocketError Accept(
        SocketAsyncEventArgs args, Socket listener, SafeSocketHandle handle, SafeSocketHandle? given, CancellationToken token)
    {
        SimulatedSocket socket = Of(handle);
        SocketError Attempt(ref int count, ref SocketFlags flags)
        {
            SocketError error = socket.Descriptor.Accept(out SafeSocketHandle? accepted);
            if (accepted is not null && args.AcceptSocket is { } reused)
            {
                HandleIn(reused).Dispose();
                HandleIn(reused) = accepted;
            }
            else if (accepted is not null)
            {
                args.AcceptSocket = CreateAcceptSocket(listener, accepted, listener.LocalEndPoint!);
            }

            return error;
        }

        return args.MemoryBuffer.Equals(default) ? socket.Start(args, writes: false, Attempt, token)
            : throw new PlatformNotSupportedException("A simulated machine runs Linux, where an accept cannot receive data.");
    }

    [Replaces(Args, "FinishOperationAccept")]
    private static SocketError FinishAccept(SocketAsyncEventArgs args, SocketAddress peer)
    {
        peer.Size = SocketAddresses.Write(Of(HandleIn(args.AcceptSocket!)).Socket, ofPeer: true, peer.Buffer.Span);
        return SocketError.Success;
    }

    // Windows would create the socket before the connection arrives.
    [Detour(SocketClass, "GetOrCreateAcceptSocket")]
    private static bool GetAcceptSocket(Socket listener, Socket? given, out Socket? result) =>
        (result = given) is null || OperatingSystem.IsWindows();

    // On Unix, .NET itself shuts the socket down.
    [Detour(Args, "DoOperationDisconnect")]
    private static bool Disconnect(SocketAsyncEventArgs args, Socket socket, SafeSocketHandle handle, out SocketError result)
    {
        result = !OperatingSystem.IsWindows() ? default : Of(handle).Start(
            args, writes: true, (ref _, ref _) => SocketErrors.ErrorOf(Of(handle).Socket.Shutdown(reads: true, writes: true)), default);
        return OperatingSystem.IsWindows();
    }

    [Replaces(Args, "DoOperationReceive")]
    [Replaces(Args, "DoOperationReceiveFrom")]
    private static SocketError Receive(SocketAsyncEventArgs args, SafeSocketHandle handle, CancellationToken token)
    {
        (SimulatedSocket socket, SocketError? start) = (Of(handle), null);
        SocketError Attempt(ref int count, ref SocketFlags flags)
        {
            // Once a receive of no bytes has waited, .NET ends it without asking the kernel. So an error stays for the next call.
            if (start is not null && args is { LastOperation: SocketAsyncOperation.Receive, Count: 0, SocketFlags: 0, BufferList: null })
            {
                return SocketError.Success;
            }

            (SocketDescriptor source, bool isMessage) = (socket.Descriptor, args.LastOperation == SocketAsyncOperation.ReceiveMessageFrom);
            SocketError error = args.BufferList is { } parts ? source.Receive(parts, args.SocketFlags, out Receipt receipt)
                : isMessage ? source.ReceiveMessage(BufferOf(args), args.SocketFlags, out receipt)
                : source.Receive(BufferOf(args), args.SocketFlags, out receipt);
            if (error == SocketError.Success && isMessage)
            {
                PacketIn(args) = receipt.Describe(AddressIn(args));
            }
            else if (error == SocketError.Success && args.LastOperation == SocketAsyncOperation.ReceiveFrom)
            {
                AddressIn(args).Size = receipt.WriteSender(AddressIn(args).Buffer.Span);
            }

            (count, flags) = (receipt.Count, receipt.Flags);
            return error;
        }

        return start ??= socket.Start(args, writes: false, Attempt, token);
    }

    [Replaces(Args, "DoOperationReceiveMessageFrom")]
    private static SocketError Receive(SocketAsyncEventArgs args, Socket socket, SafeSocketHandle handle, CancellationToken token) =>
        Receive(args, handle, token);

    [Replaces(Args, "DoOperationSend")]
    [Replaces(Args, "DoOperationSendTo")]
    private static SocketError Send(SocketAsyncEventArgs args, SafeSocketHandle handle, CancellationToken token)
    {
        SimulatedSocket socket = Of(handle);
        byte[]? joined = args.BufferList is { } parts ? BlockingSocketDetours.Join(parts) : null;
        SocketError Attempt(ref int sent, ref SocketFlags flags) => socket.Descriptor.Send(
            joined ?? BufferOf(args),
            args.SocketFlags,
            args.LastOperation == SocketAsyncOperation.SendTo ? AddressIn(args).Buffer.Span[..AddressIn(args).Size] : [],
            ref sent);
        return socket.Start(args, writes: true, Attempt, token);
    }

    // The results are in their places already, and only the call ConnectEx of Windows needs a socket to be bound and updated.
    [Replaces(Args, "UpdateReceivedSocketAddress")]
    [Replaces(Args, "FinishOperationReceiveMessageFrom", Where = "Windows")]
    [Replaces(SocketClass, "WildcardBindForConnectIfNecessary", Where = "Windows")]
    private static void Skip()
    {
    }

    [Replaces(Args, "FinishOperationConnect", Where = "Windows")]
    private static SocketError FinishConnect() => SocketError.Success;

    private static Span<byte> BufferOf(SocketAsyncEventArgs args) => args.MemoryBuffer.Span.Slice(args.Offset, args.Count);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_socketAddress")]
    private static extern ref SocketAddress AddressIn(SocketAsyncEventArgs args);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_receiveMessageFromPacketInfo")]
    private static extern ref IPPacketInformation PacketIn(SocketAsyncEventArgs args);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern Socket CreateAcceptSocket(Socket listener, SafeSocketHandle handle, EndPoint peer);
}
