using System.Net.Sockets;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.SocketDetours;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The calls of a socket that may block their thread.</summary>
internal static class BlockingSocketDetours
{
    public static byte[] Join(IList<ArraySegment<byte>> parts) => [.. parts.SelectMany(static part => part)];

    [Replaces(Pal, "Connect")]
    private static SocketError Connect(SafeSocketHandle handle, Memory<byte> address)
    {
        var socket = SimulatedSocket.Of(handle);
        SocketError error;
        do
        {
            error = socket.Connect(address.Span);
        }
        while (socket.Repeats(ref error, () => socket.Socket is TcpSocket { IsConnecting: false }, socket.Socket.SendTimeout));
        return error;
    }

    [Replaces(Pal, "Accept")]
    private static SocketError Accept(SafeSocketHandle handle, Memory<byte> address, out int length, out SafeSocketHandle? accepted)
    {
        var socket = SimulatedSocket.Of(handle);
        SocketError error;
        do
        {
            error = socket.Accept(out accepted);
        }
        while (socket.Repeats(ref error, () => ((StreamSocket)socket.Socket).CanAccept(), Timeout.Infinite));
        length = accepted is null ? 0 : SimulatedSocket.Of(accepted).WriteAddress(ofPeer: true, address.Span);
        accepted ??= new SafeSocketHandle();
        return error;
    }

    [Replaces(Pal, "SendTo", Where = "Windows")]
    private static SocketError SendTo(
        SafeSocketHandle handle, ReadOnlySpan<byte> bytes, SocketFlags flags, ReadOnlyMemory<byte> address, out int count)
    {
        (var socket, count) = (SimulatedSocket.Of(handle), 0);
        SocketError error;
        do
        {
            error = socket.Send(bytes, address.Span, ref count);
        }
        while (socket.Repeats(ref error, socket.Socket.CanSend, socket.Socket.SendTimeout));
        return error == SocketError.WouldBlock && count > 0 ? SocketError.Success : error;
    }

#pragma warning disable CA1517 // The parameters are those of the replaced method.
    [Replaces(Pal, "SendTo", Where = "Unix")]
    private static SocketError SendTo(
        SafeSocketHandle handle, ReadOnlySpan<byte> bytes, SocketFlags flags, Memory<byte> address, out int count) =>
        SendTo(handle, bytes, flags, (ReadOnlyMemory<byte>)address, out count);
#pragma warning restore CA1517

    [Replaces(Pal, "SendTo", Where = "Unix")]
    private static SocketError SendTo(
        SafeSocketHandle handle, byte[] bytes, int offset, int length, SocketFlags flags, Memory<byte> address, out int count) =>
        SendTo(handle, bytes.AsSpan(offset, length), flags, address, out count);

    [Replaces(Pal, "Send")]
    private static SocketError Send(SafeSocketHandle handle, ReadOnlySpan<byte> bytes, SocketFlags flags, out int count) =>
        SendTo(handle, bytes, flags, Memory<byte>.Empty, out count);

    [Replaces(Pal, "Send")]
    private static SocketError Send(SafeSocketHandle handle, byte[] bytes, int offset, int length, SocketFlags flags, out int count) =>
        Send(handle, bytes.AsSpan(offset, length), flags, out count);

    [Replaces(Pal, "Send")]
    private static SocketError Send(SafeSocketHandle handle, IList<ArraySegment<byte>> parts, SocketFlags flags, out int count) =>
        Send(handle, Join(parts), flags, out count);

    [Replaces(Pal, "ReceiveFrom")]
    private static SocketError ReceiveFrom(
        SafeSocketHandle handle, Span<byte> target, SocketFlags flags, Memory<byte> sender, out int senderLength, out int count)
    {
        var socket = SimulatedSocket.Of(handle);
        senderLength = sender.IsEmpty ? 0 : socket.WriteAddress(ofPeer: true, sender.Span);
        SocketError error;
        do
        {
            error = socket.Receive(target, flags, sender.Span, out count);
        }
        while (socket.Repeats(ref error, socket.Socket.CanReceive, socket.Socket.ReceiveTimeout));
        return error;
    }

    [Replaces(Pal, "ReceiveFrom")]
    private static SocketError ReceiveFrom(
        SafeSocketHandle handle, byte[] target, int offset, int length, SocketFlags flags, Memory<byte> sender, out int senderLength,
            out int count) =>
        ReceiveFrom(handle, target.AsSpan(offset, length), flags, sender, out senderLength, out count);

    [Replaces(Pal, "Receive")]
    private static SocketError Receive(SafeSocketHandle handle, Span<byte> target, SocketFlags flags, out int count) =>
        ReceiveFrom(handle, target, flags, default, out _, out count);

    [Replaces(Pal, "Receive")]
    private static SocketError Receive(SafeSocketHandle handle, byte[] target, int offset, int length, SocketFlags flags, out int count) =>
        Receive(handle, target.AsSpan(offset, length), flags, out count);

    [Replaces(Pal, "Receive")]
    private static SocketError Receive(SafeSocketHandle handle, IList<ArraySegment<byte>> parts, SocketFlags flags, out int count)
    {
        var socket = SimulatedSocket.Of(handle);
        SocketError error;
        do
        {
            error = socket.Receive(parts, flags, [], out count);
        }
        while (socket.Repeats(ref error, socket.Socket.CanReceive, socket.Socket.ReceiveTimeout));
        return error;
    }
}
