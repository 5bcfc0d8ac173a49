using System.Net.Sockets;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.SocketDetours;
using SocketAddress = System.Net.SocketAddress;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The calls of a socket that may block their thread.</summary>
internal static class BlockingSocketDetours
{
    public static byte[] Join(IList<ArraySegment<byte>> parts) => [.. parts.SelectMany(static part => part)];

    [Replaces(Pal, "Connect")]
    private static SocketError Connect(SafeSocketHandle handle, Memory<byte> address)
    {
        var socket = SimulatedSocket.Of(handle);
        int timeout = socket.HasUnblocked ? Timeout.Infinite : socket.SendTimeout;
        SocketError error = socket.Descriptor.Connect(address.Span);
        while (socket.Repeats(ref error, socket.Descriptor.CanEndConnect, timeout))
        {
            error = socket is { HasUnblocked: true, Socket: TcpSocket } ? socket.Descriptor.EndConnect()
                : socket.Descriptor.Connect(address.Span);
        }

        return HandleState.NoteConnect(handle, error);
    }

    [Replaces(Pal, "Accept")]
    private static SocketError Accept(SafeSocketHandle handle, Memory<byte> address, out int length, out SafeSocketHandle? accepted)
    {
        var socket = SimulatedSocket.Of(handle);
        SocketError error;
        do
        {
            error = socket.Descriptor.Accept(out accepted);
        }
        while (socket.Repeats(ref error, () => ((StreamSocket)socket.Socket).CanAccept(), Timeout.Infinite));
        length = accepted is null ? 0 : SocketAddresses.Write(SimulatedSocket.Of(accepted).Socket, ofPeer: true, address.Span);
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
            error = socket.Descriptor.Send(bytes, flags, address.Span, ref count);
        }
        while (socket.Repeats(ref error, socket.Socket.CanSend, socket.SendTimeout));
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
        SocketError error;
        Receipt receipt;
        do
        {
            error = socket.Descriptor.Receive(target, flags, out receipt);
        }
        while (socket.Repeats(ref error, socket.Socket.CanReceive, socket.ReceiveTimeout));
        (count, senderLength) = (receipt.Count, receipt.WriteSender(sender.Span));
        return error;
    }

    [Replaces(Pal, "ReceiveFrom")]
    private static SocketError ReceiveFrom(
        SafeSocketHandle handle, byte[] target, int offset, int length, SocketFlags flags, Memory<byte> sender, out int senderLength,
            out int count) =>
        ReceiveFrom(handle, target.AsSpan(offset, length), flags, sender, out senderLength, out count);

    [Replaces(Pal, "ReceiveMessageFrom")]
    private static SocketError ReceiveMessage(
        Socket owner, SafeSocketHandle handle, Span<byte> target, ref SocketFlags flags, SocketAddress given, out SocketAddress sender,
        out IPPacketInformation packet, out int count)
    {
        var socket = SimulatedSocket.Of(handle);
        SocketError error;
        Receipt receipt;
        do
        {
            error = socket.Descriptor.ReceiveMessage(target, flags, out receipt);
        }
        while (socket.Repeats(ref error, socket.Socket.CanReceive, socket.ReceiveTimeout));
        (count, flags, sender, packet) = (receipt.Count, receipt.Flags, given, receipt.Describe(given));
        return error;
    }

    [Replaces(Pal, "ReceiveMessageFrom")]
    private static SocketError ReceiveMessage(
        Socket owner, SafeSocketHandle handle, byte[] target, int offset, int length, ref SocketFlags flags, SocketAddress given,
        out SocketAddress sender, out IPPacketInformation packet, out int count) =>
        ReceiveMessage(owner, handle, target.AsSpan(offset, length), ref flags, given, out sender, out packet, out count);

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
        Receipt receipt;
        do
        {
            error = socket.Descriptor.Receive(parts, flags, out receipt);
        }
        while (socket.Repeats(ref error, socket.Socket.CanReceive, socket.ReceiveTimeout));
        count = receipt.Count;
        return error;
    }
}
