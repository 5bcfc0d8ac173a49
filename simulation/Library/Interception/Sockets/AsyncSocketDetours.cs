using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.SimulatedSocket;
using static SimGraph.Simulation.Interception.Sockets.SocketDetours;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The asynchronous operations of a socket.</summary>
internal static class AsyncSocketDetours
{
    private const string Args = "System.Net.Sockets.SocketAsyncEventArgs, System.Net.Sockets";

    [Replaces(Args, "DoOperationConnect")]
    private static SocketError Connect(SocketAsyncEventArgs args, SafeSocketHandle handle, CancellationToken token)
    {
        (SimulatedSocket socket, bool isConnected) = (Of(handle), false);
        SocketError Attempt(ref int sent)
        {
            SocketError error = isConnected ? SocketError.Success : socket.Connect(AddressIn(args).Buffer.Span[..AddressIn(args).Size]);
            isConnected = error == SocketError.Success;
            return isConnected && args.Count > 0 ? socket.Send(BufferOf(args), [], ref sent) : error;
        }

        return socket.Start(args, writes: true, Attempt, token);
    }

    [Replaces(Args, "DoOperationConnectEx")]
    private static SocketError Connect(SocketAsyncEventArgs args, Socket socket, SafeSocketHandle handle, CancellationToken token) =>
        Connect(args, handle, token);

    [Replaces(Args, "DoOperationAccept")]
    private static SocketError Accept(
        SocketAsyncEventArgs args, Socket listener, SafeSocketHandle handle, SafeSocketHandle? given, CancellationToken token)
    {
        SimulatedSocket socket = Of(handle);
        SocketError Attempt(ref int count)
        {
            SocketError error = socket.Accept(out SafeSocketHandle? accepted);
            if (accepted is not null && args.AcceptSocket is { } reused)
            {
                Of(HandleIn(reused)).Close();
                HandleIn(reused) = accepted;
            }
            else if (accepted is not null)
            {
                args.AcceptSocket = CreateAcceptSocket(listener, accepted, listener.LocalEndPoint!);
            }

            return error;
        }

        return socket.Start(args, writes: false, Attempt, token);
    }

    [Replaces(Args, "FinishOperationAccept")]
    private static SocketError FinishAccept(SocketAsyncEventArgs args, SocketAddress peer)
    {
        Of(HandleIn(args.AcceptSocket!)).WriteAddress(ofPeer: true, peer.Buffer.Span);
        return SocketError.Success;
    }

    // Windows would create the socket before the connection arrives.
    [Replaces(SocketClass, "GetOrCreateAcceptSocket")]
    private static Socket? GetAcceptSocket(Socket listener, Socket? given) => given;

    [Replaces(Args, "DoOperationDisconnect")]
    private static SocketError Disconnect(SocketAsyncEventArgs args, Socket socket, SafeSocketHandle handle) =>
        Of(handle).Start(args, writes: true, (ref _) => ErrorOf(Of(handle).Socket.Shutdown(reads: true, writes: true)), default);

    [Replaces(Args, "DoOperationReceive")]
    [Replaces(Args, "DoOperationReceiveFrom")]
    private static SocketError Receive(SocketAsyncEventArgs args, SafeSocketHandle handle, CancellationToken token)
    {
        SimulatedSocket socket = Of(handle);
        SocketError Attempt(ref int count)
        {
            Span<byte> sender = args.LastOperation == SocketAsyncOperation.ReceiveFrom ? AddressIn(args).Buffer.Span : [];
            return args.BufferList is { } parts ? socket.Receive(parts, args.SocketFlags, sender, out count)
                : socket.Receive(BufferOf(args), args.SocketFlags, sender, out count);
        }

        return socket.Start(args, writes: false, Attempt, token);
    }

    [Replaces(Args, "DoOperationSend")]
    [Replaces(Args, "DoOperationSendTo")]
    private static SocketError Send(SocketAsyncEventArgs args, SafeSocketHandle handle, CancellationToken token)
    {
        SimulatedSocket socket = Of(handle);
        byte[]? joined = args.BufferList is { } parts ? BlockingSocketDetours.Join(parts) : null;
        SocketError Attempt(ref int sent) => socket.Send(
            joined ?? BufferOf(args),
            args.LastOperation == SocketAsyncOperation.SendTo ? AddressIn(args).Buffer.Span[..AddressIn(args).Size] : [],
            ref sent);
        return socket.Start(args, writes: true, Attempt, token);
    }

    // The address is in its place already, and only the call ConnectEx of Windows needs a socket to be bound and updated.
    [Replaces(Args, "UpdateReceivedSocketAddress")]
    [Replaces(SocketClass, "WildcardBindForConnectIfNecessary", Where = "Windows")]
    private static void Skip()
    {
    }

    [Replaces(Args, "FinishOperationConnect", Where = "Windows")]
    private static SocketError FinishConnect() => SocketError.Success;

    private static Span<byte> BufferOf(SocketAsyncEventArgs args) => args.MemoryBuffer.Span.Slice(args.Offset, args.Count);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_socketAddress")]
    private static extern ref SocketAddress AddressIn(SocketAsyncEventArgs args);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern Socket CreateAcceptSocket(Socket listener, SafeSocketHandle handle, EndPoint peer);
}
