using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Sends and receives the messages of UDP sockets.</summary>
internal static unsafe class Datagrams
{
    public static int SendDatagram(UdpSocket socket, MessageHeader* message, long* sent)
    {
        var parts = new ReadOnlySpan<IOVector>(message->IOVectors, message->IOVectorCount);
        byte[] bytes = new byte[Math.Min(CallBuffers.LengthOf(parts), Datagram.BytesMax + 1)];
        Span<byte> rest = bytes;
        foreach (IOVector part in parts)
        {
            int count = Math.Min(rest.Length, (int)part.Count);
            new ReadOnlySpan<byte>(part.Base, count).CopyTo(rest);
            rest = rest[count..];
        }

        int error = socket.Send(bytes, new ReadOnlySpan<byte>(message->SocketAddress, message->SocketAddressLength));
        *sent = error == 0 ? bytes.Length : 0;
        return Errno.SocketResult(error);
    }

    public static int ReceiveDatagram(UdpSocket socket, MessageHeader* message, int flags, long* received)
    {
        const int WasTruncated = 0x100;
        int error;
        Datagram? datagram;
        do
        {
            error = socket.Receive((flags & PalSocket.Peek) != 0, out datagram);
        }
        while (error == ErrorNumber.TryAgain && SocketTransferHandlers.WaitUntilReadable(socket, flags));

        if (datagram is null)
        {
            message->Flags = message->SocketAddressLength = message->ControlBufferLength = 0;
            return Errno.SocketResult(error);
        }

        *received = CallBuffers.Scatter(datagram.Bytes, new ReadOnlySpan<IOVector>(message->IOVectors, message->IOVectorCount));
        message->Flags = *received == datagram.Bytes.Length ? 0 : WasTruncated;
        byte[] source = SocketAddress.Of(socket.IsV6, datagram.Source, datagram.SourcePort);
        CallBuffers.PutAddress(source, message->SocketAddress, &message->SocketAddressLength);
        message->ControlBufferLength =
            datagram.WritePacketInformation(socket.IsV6, new Span<byte>(message->ControlBuffer, message->ControlBufferLength));
        return 0;
    }
}
