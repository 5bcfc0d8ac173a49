namespace SimGraph.SystemCallCases;

internal static class PassingCases
{
    private const int Rights = 1, HeaderBytes = 16, ReceivesCloseOnExec = 0x4000_0000;

    public static void DescriptorsArriveWithTheirBytes()
    {
        foreach (int type in Ints(StreamType, DatagramType))
        {
            (long left, long right) = SocketPair(type);
            long file = Create("file", "abcdef");
            Show(Send(left, "x", NeverOpened));
            Show(Send(left, "one", file, file));
            Show(Send(left, "two", file));
            Write(left, "plain");
            Must("close", file);
            Show(Read(Receive(right, flags: Peek), 2));
            Show(Read(Receive(right), 2));
            Show(Call("fcntl", Receive(right, flags: ReceivesCloseOnExec), GetDescriptorFlags));
            Receive(right);
        }
    }

    public static void UnreceivedDescriptorsClose()
    {
        Action<long>[] losses =
        [
            static socket => Must("close", socket), static socket => Read(socket, 1), static socket => Receive(socket, room: 0),
            static socket => Receive(socket, room: HeaderBytes + sizeof(int)),
        ];
        foreach (Action<long> lose in losses)
        {
            (long left, long right) = SocketPair();
            Lose(left, () => lose(right));
        }

        long listener = Must("socket", Unix, StreamType, 0), client = Must("socket", Unix, StreamType, 0);
        byte[] address = [Unix, 0, .. "socket\0"u8];
        Must("bind", listener, address, address.Length);
        Must("listen", listener, 1);
        Must("connect", client, address, address.Length);
        Lose(client, () => Must("close", listener));
        Lose(client, static () => { });

        static void Lose(long sender, Action lose)
        {
            (long reader, long writer) = Pipe();
            Show(Send(sender, "ab", reader, writer));
            Must("close", writer);
            Show(Poll(reader));
            lose();
            Show(Read(reader));
        }
    }

    private static long Send(long socket, string text, params long[] files)
    {
        int[] control = [HeaderBytes + (files.Length * sizeof(int)), 0, SocketLevel, Rights, .. files.Select(static file => (int)file)];
        long[] part = [AddressOf(text), text.Length];
        return Call("sendmsg", socket, Longs(0, 0, AddressOf(part), 1, AddressOf(control), control[0], 0), NoSignal);
    }

    // Returns the first descriptor.
    private static long Receive(long socket, int room = 64, int flags = 0)
    {
        int[] control = new int[16];
        long[] header = [0, 0, AddressOf(Longs(AddressOf(new byte[64]), 64)), 1, AddressOf(control), room, 0];
        Show((Call("recvmsg", socket, header, flags), header[5], header[6], control[0], control[2], control[3]));
        return control[4];
    }
}
