using System.Buffers.Binary;
using System.Runtime.InteropServices;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Sockets;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    private static int BindUdp(UdpSocket socket, byte* address)
    {
        (uint host, int port) = SocketAddress.Read(address);
        return socket.LocalPort != 0 ? Pal(ErrorNumber.InvalidArgument)
            : !MachineAddresses.CanBind(socket.Process.Machine, host) ? Pal(ErrorNumber.AddressNotAvailable)
            : socket.Process.Shared.Datagrams.TryBind(socket, host, port) ? 0
            : Pal(ErrorNumber.AddressInUse);
    }

    private static bool TryAutobind(UdpSocket socket) => socket.LocalPort != 0 || socket.Process.Shared.Datagrams.TryBind(socket, 0, 0);

    private static int ConnectUdp(UdpSocket socket, byte* address)
    {
        if (!TryAutobind(socket))
        {
            return Pal(ErrorNumber.AddressNotAvailable);
        }

        (uint host, int port) = SocketAddress.ReadTarget(address);
        if (!socket.CanReach(host))
        {
            return Pal(ErrorNumber.InvalidArgument);
        }

        socket.Connect(host, port);
        return 0;
    }

    private static int SendDatagram(UdpSocket socket, MessageHeader* message, long* sent)
    {
        var parts = new ReadOnlySpan<IOVector>(message->IOVectors, message->IOVectorCount);
        long length = LengthOf(parts);
        bool hasAddress = message->SocketAddressLength > 0;
        (uint host, int port) = hasAddress ? SocketAddress.ReadTarget(message->SocketAddress) : (socket.RemoteAddress, socket.RemotePort);
        int error = !hasAddress && !socket.IsConnected ? ErrorNumber.DestinationRequired
            : port == 0 || (!socket.CanReach(host) && host != MachineAddresses.Broadcast) ? ErrorNumber.InvalidArgument
            : length > Datagram.BytesMax ? ErrorNumber.MessageTooLong
            : host == MachineAddresses.Broadcast && !socket.AllowsBroadcast ? ErrorNumber.AccessDenied
            : socket.WritesCompleted ? ErrorNumber.BrokenPipe
            : !TryAutobind(socket) ? ErrorNumber.AddressNotAvailable
            : socket.TakeError();
        if (error != 0)
        {
            return Pal(error);
        }

        byte[] bytes = new byte[length];
        foreach (IOVector part in parts)
        {
            new ReadOnlySpan<byte>(part.Base, (int)part.Count).CopyTo(bytes.AsSpan((int)*sent));
            *sent += (long)part.Count;
        }

        socket.Process.Shared.Datagrams.Send(socket, new Datagram(socket.SourceFor(host), socket.LocalPort, host, port, bytes));
        return 0;
    }

    private static int ReceiveDatagram(UdpSocket socket, MessageHeader* message, int flags, long* received)
    {
        const int WasTruncated = 0x100;
        if (!WaitUntilReadable(socket, flags))
        {
            return Pal(ErrorNumber.TryAgain);
        }

        if (socket.Error != 0 || socket.Take((flags & Peek) != 0) is not { } datagram)
        {
            message->Flags = message->SocketAddressLength = message->ControlBufferLength = 0;
            return TakeError(socket);
        }

        *received = Scatter(datagram.Bytes, new ReadOnlySpan<IOVector>(message->IOVectors, message->IOVectorCount));
        message->Flags = *received == datagram.Bytes.Length ? 0 : WasTruncated;
        SocketAddress.Write(socket.IsV6, datagram.Source, datagram.SourcePort, message->SocketAddress, &message->SocketAddressLength);
        message->ControlBufferLength =
            PutPacketInformation(socket.IsV6, datagram.Target, new Span<byte>(message->ControlBuffer, message->ControlBufferLength));
        return 0;
    }

    /// <summary>Writes the control message IP_PKTINFO or IPV6_PKTINFO, and returns its length.</summary>
    private static int PutPacketInformation(bool isV6, uint target, Span<byte> control)
    {
        int address = BinaryPrimitives.ReverseEndianness((int)target);
        int device = MachineAddresses.IsLoopback(target) ? 1 : 2;

        // A cmsghdr (length in two words, level, type), then an in6_pktinfo with a mapped address, or an in_pktinfo.
        int prefix = target == MachineAddresses.LoopbackV6 ? 0 : ~0xFFFF;
        int[] words = isV6 ? [36, 0, 41, 50, 0, 0, prefix, address, device] : [28, 0, 0, 8, device, address, address];
        return MemoryMarshal.AsBytes(words.AsSpan()).TryCopyTo(control) ? words[0] : 0;
    }
}
