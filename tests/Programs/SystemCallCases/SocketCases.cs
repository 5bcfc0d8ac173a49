using System.Text;

namespace SimGraph.SystemCallCases;

internal static class SocketCases
{
    private const int ReuseAddress = 2, SocketType = 3, PendingError = 4, KeepAlive = 9, Linger = 13, ReceiveTimeout = 20, IsListening = 30;
    private const int TcpLevel = 6, NoDelay = 1, AddressLength = 16;

    public static void TcpStates()
    {
        long listener = Bound(StreamType), other = Must("socket", Internet, StreamType, 0);
        byte[] address = NameOf(listener);
        Show(Call("connect", Must("socket", Internet, StreamType, 0), address, AddressLength));
        Show(Call("accept", listener, 0, 0));
        Show(Call("bind", listener, address, AddressLength));
        Show(Call("listen", listener, 5));
        Show(Call("bind", other, address, AddressLength));
        Show(Call("bind", other, address, 3));
        Show(Read(other));
        Show(Call("sendto", other, "x", 1, NoSignal));
        Show(Call("shutdown", other, 2));
        Show(Call("getpeername", other, new byte[AddressLength], Ints(AddressLength)));
        Show(Poll(listener));
        Show(Call("connect", other, address, AddressLength));
        Show(Call("connect", other, address, AddressLength));
        byte[] peer = new byte[AddressLength];
        long accepted = Must("accept4", listener, peer, Ints(AddressLength), NonBlocking | CloseOnExec);
        Show(peer.SequenceEqual(NameOf(other)));
        Show(NameOf(accepted).SequenceEqual(address));
        Show((Call("fcntl", accepted, GetFlags), Call("fcntl", accepted, GetDescriptorFlags)));
        Must("fcntl", listener, SetFlags, NonBlocking);
        Show(Call("accept", listener, 0, 0));
        Show(Call("listen", Create("file"), 5));
    }

    public static void TcpConnectsWithoutBlocking()
    {
        long listener = Bound(StreamType);
        for (int attempt = 0; attempt < 2; attempt++)
        {
            long client = Must("socket", Internet, StreamType | NonBlocking, 0);
            Show(Call("connect", client, NameOf(listener), AddressLength));
            Show(Poll(client, Writable, timeout: -1));
            Show((Option(client, SocketLevel, PendingError), Option(client, SocketLevel, PendingError)));
            Must("listen", listener, 5);
        }
    }

    public static void TcpTransfers()
    {
        (long client, long server) = Connection();
        Show(Text(buffer => Call("recvfrom", server, buffer, 8, DoNotWait)));
        Show(Call("sendmsg", client, Longs(0, 0, AddressOf(Longs(AddressOf("ab"), 2, AddressOf("cd"), 2)), 2, 0, 0, 0), 0));
        Show(Text(buffer => Call("recvfrom", server, buffer, 1, Peek)));
        Show(Text(buffer => Call("recvfrom", server, buffer, 4, WaitForAll)));
        Must("setsockopt", server, SocketLevel, ReceiveTimeout, Longs(0, 1000), 16);
        Show(Read(server));
        Show(Call("shutdown", client, 1));
        Show(Call("sendto", client, "x", 1, NoSignal));
        WaitFor(server);
        Show(Poll(server, Readable | Writable | PeerClosed));
        Show(Read(server));
        Show(Write(server, "e"));
        Must("close", server);
        Show(Read(client) + Read(client));
        Show(Poll(client));
    }

    public static void TcpSendersWaitForReceivers()
    {
        (long client, long server) = Connection();
        byte[] block = new byte[1 << 16];
        long sent = 0, result;
        for (; (result = Call("sendto", client, block, block.Length, DoNotWait)) > 0; sent += result)
        {
        }

        Show(result);
        long child = Fork(() => Show(Call("write", client, block, block.Length)));
        Must("close", client);
        for (; (result = Call("read", server, block, block.Length)) > 0; sent -= result)
        {
        }

        Show((StatusOf(child), result, sent));
    }

    public static void TcpResets()
    {
        (long client, long server) = Connection();
        Write(client, "unread");
        WaitFor(server);
        Must("close", server);
        WaitFor(client);
        Show(Poll(client));
        Show(Read(client) + Read(client));
        Show(Call("sendto", client, "x", 1, NoSignal));
        (client, server) = Connection();
        Must("setsockopt", server, SocketLevel, Linger, Ints(1, 0), 8);
        Must("close", server);
        Show(Read(client));
        (client, server) = Connection();
        Must("close", server);
        Show(Read(client));
        Show(Write(client, "x"));
        WaitFor(client, events: 0);
        SetHandler(SigPipe, DefaultAction);
        Show(StatusOf(Fork(() => Write(client, "x"))));
    }

    public static void Options()
    {
        long socket = Must("socket", Internet, StreamType, 0);
        foreach ((int level, int name) in new[] { (SocketLevel, ReuseAddress), (SocketLevel, KeepAlive), (TcpLevel, NoDelay) })
        {
            Show((Option(socket, level, name), Call("setsockopt", socket, level, name, Ints(5), 4), Option(socket, level, name)));
        }

        Show((Option(socket, SocketLevel, SocketType), Option(socket, SocketLevel, IsListening)));
        Show(Call("setsockopt", socket, SocketLevel, KeepAlive, Ints(1), 1));
        Show(Call("socket", 999, StreamType, 0));
    }

    public static void UdpKeepsBoundaries()
    {
        long receiver = Bound(DatagramType), sender = Bound(DatagramType);
        Show(Write(sender, "x"));
        Show(Call("sendto", sender, new byte[70_000], 70_000, 0, NameOf(receiver), AddressLength));
        Show(Call("sendto", sender, "abcdef", 6, 0, NameOf(receiver), AddressLength));
        Show(Call("recvfrom", receiver, new byte[1], 1, Peek | WholeLength));
        byte[] source = new byte[AddressLength];
        Show(Text(buffer => Call("recvfrom", receiver, buffer, 2, 0, source, Ints(AddressLength))));
        Show(source.SequenceEqual(NameOf(sender)));
        Show(Text(buffer => Call("recvfrom", receiver, buffer, 8, DoNotWait)));
        Show(Call("connect", sender, NameOf(receiver), AddressLength));
        Show(Call("sendto", sender, "", 0, 0));
        Show(Read(receiver));
        Show(Call("listen", receiver, 5));

        // The receiver keeps its port, but now accepts only its own datagrams.
        Must("connect", receiver, NameOf(receiver), AddressLength);
        Show(Write(sender, "x"));
        Show(Read(sender));
    }

    public static void UnixPaths()
    {
        long listener = Must("socket", Unix, StreamType, 0), client = Must("socket", Unix, StreamType, 0);
        byte[] address = [Unix, 0, .. "socket\0"u8];
        Show(Call("connect", client, address, address.Length));
        Show(Call("bind", listener, address, address.Length));
        Show(FileCases.Describe("stat", "socket"));
        Show(Call("connect", client, address, address.Length));
        Must("listen", listener, 5);
        Show(Call("connect", client, address, address.Length));
        long server = Must("accept", listener, 0, 0);
        Show(Encoding.UTF8.GetString(NameOf(server), 2, 6));
        Write(client, "abc");
        Must("close", client);
        Show(Read(server) + Read(server));
        Show(Poll(server));
        Show(Call("sendto", server, "x", 1, NoSignal));
        Must("close", listener);
        listener = Must("socket", Unix, StreamType, 0);
        Show(Call("bind", listener, address, address.Length));
        Show(Call("unlink", "socket"));
        Show(Call("bind", listener, address, address.Length));
    }

    public static void UnixSocketsGetAutomaticNames()
    {
        const int SetAsync = 0x5452;
        long first = Must("socket", Unix, DatagramType, 0), second = Must("socket", Unix, StreamType, 0);
        Show((Call("bind", first, Ints(Unix), 2), Call("bind", second, Ints(Unix), 2)));
        int[] length = [AddressLength];
        Show((Call("getsockname", first, new byte[AddressLength], length), length[0], NameOf(first)[2]));
        Must("listen", second, 1);
        Show(Call("connect", Must("socket", Unix, StreamType, 0), NameOf(second), length[0]));
        Show(Call("ioctl", SocketPair().Left, SetAsync, Ints(1)));
    }

    public static void InterfacesAreDescribed()
    {
        const int Name = 0x8910, All = 0x8912, Flags = 0x8913, Address = 0x8915, Mask = 0x891B, Hardware = 0x8927, Index = 0x8933;
        long socket = Must("socket", Internet, DatagramType, 0);
        byte[] entry;
        foreach (int request in Ints(Flags, Address, Mask, Hardware, Index))
        {
            Show((Call("ioctl", socket, request, entry = [.. "lo"u8, .. new byte[38]]), Convert.ToHexString(entry)));
        }

        Show(Call("ioctl", socket, Index, entry = [.. "none"u8, .. new byte[36]]));
        Show((Call("ioctl", socket, Name, entry = [.. new byte[16], 1, .. new byte[23]]), entry[0], entry[1]));
        long[] list = [0, 0];
        Show((Call("ioctl", socket, All, list), list[0] >= 40));
        Show((Call("ioctl", socket, All, list = [50, AddressOf(entry = new byte[50])]), list[0], Convert.ToHexString(entry)));
    }

    public static void FilesAreSent()
    {
        const int Large = 600_000;
        (long client, long server) = Connection();
        long file = Create("file", "abcdef"), copy = Create("copy");
        long[] offset = [4];
        Show((Call("sendfile", client, file, offset, 9), offset[0], Call("sendfile", client, file, offset, 9), Read(server)));
        Show((Call("sendfile", copy, file, 0, 2), Read(file), Read(Must("open", "copy", ReadOnly))));
        Show((Call("sendfile", client, Must("open", "/bin/sh", ReadOnly), Longs(1), 3), Read(server)));
        Show(Call("sendfile", client, file, Longs(-1), 1));
        Show(Call("sendfile", client, Must("open", "file", WriteOnly), 0, 1));
        Show(Call("sendfile", Must("open", "copy", WriteOnly | Appending), file, 0, 1));
        Show(Call("sendfile", client, Pipe().Reader, 0, 1));
        Show(Call("sendfile", NeverOpened, file, 0, 1));
        Must("pwrite64", file, "z", 1, Large - 1);
        long full = Pipe(NonBlocking).Writer, sent = Call("sendfile", full, file, offset = [0], Large);
        Show((sent is > 0 and < Large, Call("sendfile", full, file, offset, Large), offset[0] == sent));
        long child = Fork(() => Show(Call("sendfile", client, file, Longs(0), Large)));
        byte[] all = new byte[Large];
        Show((Call("recvfrom", server, all, Large, WaitForAll), all[0], all[^1], StatusOf(child)));
    }

    private static long Bound(int type)
    {
        long socket = Must("socket", Internet, type, 0);
        Must("bind", socket, new byte[] { Internet, 0, 0, 0, 127, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0 }, AddressLength);
        return socket;
    }

    private static (long Client, long Server) Connection()
    {
        long listener = Bound(StreamType), client = Must("socket", Internet, StreamType, 0);
        Must("listen", listener, 1);
        Must("connect", client, NameOf(listener), AddressLength);
        return (client, Must("accept", listener, 0, 0));
    }

    private static byte[] NameOf(long socket)
    {
        byte[] address = new byte[AddressLength];
        Must("getsockname", socket, address, Ints(AddressLength));
        return address;
    }

    private static long Option(long socket, int level, int name) =>
        Number(value => Call("getsockopt", socket, level, name, value, Ints(4)));
}
