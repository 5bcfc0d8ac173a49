using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Posix.Sockets;
using LinuxAddress = SimGraph.Posix.Sockets.SocketAddress;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>The result of a receive.</summary>
/// <param name="Socket">The socket.</param>
/// <param name="Count">The number of bytes.</param>
/// <param name="Flags">Whether the datagram was truncated.</param>
/// <param name="Datagram">Null for a stream.</param>
internal readonly record struct Receipt(HostedSocket Socket, int Count = 0, SocketFlags Flags = default, Datagram? Datagram = null)
{
    /// <summary>Writes the address of the sender, and returns its length. TCP reports none.</summary>
    public int WriteSender(Span<byte> target) => target.IsEmpty ? 0
        : Datagram is { } one ? SocketAddresses.FromLinux(Socket, LinuxAddress.Of(Socket.IsV6, one.Source, one.SourcePort), target)
        : Socket is UnixSocket { Peer.Name.Length: > 0 } && Count + Socket.Available > 0
            ? SocketAddresses.Write(Socket, ofPeer: true, target) : 0;

    /// <summary>Replaces an address with that of the sender, and returns what <c>ReceiveMessageFrom</c> says about the packet.</summary>
    /// <param name="sender">An address of IPv6 that stands for one of IPv4 asks for the information of IPv4.</param>
    public IPPacketInformation Describe(System.Net.SocketAddress sender)
    {
        bool isV6 = Socket.IsV6 && !new IPAddress(sender.Buffer.Span[8..24]).IsIPv4MappedToIPv6;
        sender.Buffer.Span[2..].Clear();
        WriteSender(sender.Buffer.Span);
        return Datagram is not { } one || (!isV6 && one.Target == MachineAddresses.LoopbackV6)
            || Socket[isV6 ? SocketOption.PacketInformationV6 : SocketOption.PacketInformation] == 0 ? default
            : CreateInformation(SocketAddresses.EndPointOf(isV6, one.Target, 0).Address, one.IsDescribed ? one.Interface : 0);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Constructor)]
    private static extern IPPacketInformation CreateInformation(IPAddress address, int networkInterface);
}
