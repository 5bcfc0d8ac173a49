using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace SimGraph.Posix.Sockets;

/// <summary>A UDP packet.</summary>
internal sealed record Datagram(uint Source, int SourcePort, uint Target, int TargetPort, byte[] Bytes)
{
    /// <summary>The largest payload over IPv4.</summary>
    public const int BytesMax = 65_507;

    /// <summary>The index of the interface at which it arrives.</summary>
    public int Interface => MachineAddresses.IsLoopback(Target) ? 1 : 2;

    /// <summary>Whether its socket asked for packet information when it arrived. Only then does Linux note the interface.</summary>
    public bool IsDescribed { get; init; }

    /// <summary>Writes the control message IP_PKTINFO or IPV6_PKTINFO, and returns its length, or 0 if it does not fit.</summary>
    public int WritePacketInformation(bool isV6, Span<byte> control)
    {
        int address = BinaryPrimitives.ReverseEndianness((int)Target);

        // A cmsghdr (length in two words, level, type), then an in6_pktinfo with a mapped address, or an in_pktinfo.
        int prefix = Target == MachineAddresses.LoopbackV6 ? 0 : ~0xFFFF;
        int[] words = isV6 ? [36, 0, 41, 50, 0, 0, prefix, address, Interface] : [28, 0, 0, 8, Interface, address, address];
        return MemoryMarshal.AsBytes(words.AsSpan()).TryCopyTo(control) ? words[0] : 0;
    }
}
