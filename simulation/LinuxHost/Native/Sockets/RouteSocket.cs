using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>A NETLINK_ROUTE socket that lists the interfaces and their addresses, for <c>getifaddrs</c>. Other requests fail.</summary>
internal sealed class RouteSocket(NativeProgram program, int port) : EventFile(program)
{
    public const int Family = 16, Mtu = 1500;
    public const byte PrefixBits = 8;

    private const int HeaderBytes = 16;
    private const int AnswersMax = 256;
    private const int Error = 2, Done = 3, NewLink = 16, GetLink = 18, NewAddress = 20, GetAddress = 22;
    private const int Multipart = 2, Dump = 0x300;
    private const int UpAndRunning = 0x1_0041, Broadcast = 2, Loopback = 8;
    private const short Ethernet = 1, LoopbackDevice = 772;

    private readonly Queue<byte[]> _answers = new();

    /// <summary>The <c>sockaddr_nl</c> of the kernel.</summary>
    public static byte[] Kernel => Words(Family, 0, 0);

    public byte[] Address => Words(Family, port, 0);

    public static short TypeOf(uint address) => MachineAddresses.IsLoopback(address) ? LoopbackDevice : Ethernet;

    public static int FlagsOf(uint address) => UpAndRunning | (MachineAddresses.IsLoopback(address) ? Loopback : Broadcast);

    public static byte[] HardwareOf(uint address) => [0, 0, .. BytesOf(MachineAddresses.IsLoopback(address) ? 0 : address)];

    public override PollEvents Poll(NativeThread thread) => PollEvents.Out | (_answers.Count > 0 ? PollEvents.In : 0);

    public override long Read(NativeThread thread, Buffers target) =>
        _answers.TryDequeue(out byte[]? answer) ? target.Scatter(answer) : -ErrorNumber.TryAgain;

    /// <summary>With MSG_TRUNC, returns the full length of the next answer.</summary>
    public long Peek(Buffers target, long flags) => !_answers.TryPeek(out byte[]? answer) ? -ErrorNumber.TryAgain
        : Math.Max(target.Scatter(answer), (flags & SocketTransfer.Truncated) != 0 ? answer.Length : 0);

    public override long Write(Buffers source)
    {
        if (source.Length < HeaderBytes || _answers.Count >= AnswersMax)
        {
            return source.Length < HeaderBytes ? -ErrorNumber.InvalidArgument : -ErrorNumber.NoMemory;
        }

        byte[] request = source.Gather(0, HeaderBytes);
        (int type, int sequence) = (BitConverter.ToUInt16(request, 4), BitConverter.ToInt32(request, 8));
        if (type is GetLink or GetAddress && (BitConverter.ToUInt16(request, 6) & Dump) != 0)
        {
            _answers.Enqueue(
            [
                .. MachineAddresses.InterfacesOf(Program.Machine).SelectMany((one, i) => type == GetLink
                    ? Message(NewLink, Multipart, LinkOf(i + 1, one.Name, one.Address))
                    : Message(NewAddress, Multipart, AddressOf(i + 1, one.Name, one.Address))),
            ]);
            _answers.Enqueue(Message(Done, Multipart, Words(0)));
        }
        else
        {
            _answers.Enqueue(Message(Error, 0, [.. Words(-ErrorNumber.NotSupported), .. request]));
        }

        Raise(SocketEvents.Read);
        return source.Length;

        byte[] Message(int kind, int flags, byte[] body) =>
            [.. Words(HeaderBytes + body.Length, kind | (flags << 16), sequence, port), .. body];
    }

    // An ifinfomsg with the name, the MTU and the hardware address.
    private static byte[] LinkOf(int index, string name, uint address) =>
    [
        .. Words(TypeOf(address) << 16, index, FlagsOf(address), 0),
        .. Attribute(3, Encoding.ASCII.GetBytes(name + '\0')), .. Attribute(4, Words(Mtu)), .. Attribute(1, HardwareOf(address)),
    ];

    // An ifaddrmsg with the address as that of the interface and as the local one, and the label.
    private static byte[] AddressOf(int index, string name, uint address)
    {
        const byte Permanent = 0x80, HostScope = 254;
        return
        [
            SocketAddress.FamilyV4, PrefixBits, Permanent, MachineAddresses.IsLoopback(address) ? HostScope : (byte)0, .. Words(index),
            .. Attribute(1, BytesOf(address)), .. Attribute(2, BytesOf(address)), .. Attribute(3, Encoding.ASCII.GetBytes(name + '\0')),
        ];
    }

    private static byte[] Attribute(int type, byte[] value) =>
        [.. Words((sizeof(int) + value.Length) | (type << 16)), .. value, .. new byte[-value.Length & 3]];

    private static byte[] BytesOf(uint address) => BitConverter.GetBytes(BinaryPrimitives.ReverseEndianness(address));

    private static byte[] Words(params ReadOnlySpan<int> words) => MemoryMarshal.AsBytes(words).ToArray();
}
