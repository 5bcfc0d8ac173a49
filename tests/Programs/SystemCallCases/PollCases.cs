namespace SimGraph.SystemCallCases;

internal static class PollCases
{
    private const int Add = 1, Remove = 2, Modify = 3, OneShot = 1 << 30, Edge = 1 << 31;

    public static void PollAndSelect()
    {
        (long reader, long writer) = Pipe();
        Show(Poll(Create("file")));
        Show(Poll(NeverOpened));
        Show(Poll(-1));
        Show(Poll(reader, Readable, timeout: 1));
        Show(Call("ppoll", 0, 0, Longs(0, -1), 0, 8));
        long[] reading = Set(reader), writing = Set(writer), timeout = [0, 1000];
        Show(Call("select", writer + 1, reading, writing, 0, 0));
        Show((reading.SequenceEqual(Set(reader)), writing.SequenceEqual(Set(writer))));
        Show((Call("select", writer + 1, Set(reader), 0, 0, timeout), timeout[1]));
        Must("close", writer);
        Show(Call("pselect6", reader + 1, Set(reader), 0, 0, 0, 0));
        Show(Call("select", writer + 1, 0, Set(writer), 0, 0));
    }

    public static void EpollRegistrations()
    {
        long epoll = Must("epoll_create1", 0);
        (long reader, long writer) = Pipe();
        Show(Control(epoll, Modify, reader, Readable));
        Show(Control(epoll, Remove, reader, 0));
        Show(Control(epoll, Add, reader, Readable));
        Show(Control(epoll, Add, reader, Readable));
        Show(Control(epoll, Add, epoll, Readable));
        Show(Control(epoll, Add, Create("file"), Readable));
        Show(Control(epoll, Add, NeverOpened, Readable));
        Show(Control(reader, Add, writer, Readable));
        Show(Call("epoll_wait", epoll, new int[3], 0, 0));
        Write(writer, "a");
        Show(Poll(epoll));
        long copy = Must("dup", reader);
        Must("close", reader);
        Show(Events(epoll));
        Must("close", copy);
        Show(Events(epoll));
    }

    public static void EpollLevelsAndEdges()
    {
        long epoll = Must("epoll_create1", 0);
        (long left, long right) = SocketPair();
        foreach (int mode in Ints(0, Edge, OneShot))
        {
            Must("epoll_ctl", epoll, Add, left, Ints(Readable | PeerClosed | mode, 7, 0));
            Show(Events(epoll, timeout: 1));
            Write(right, "a");
            Show(Events(epoll, timeout: -1) + Events(epoll));
            Write(right, "b");
            Show(Events(epoll, timeout: mode == OneShot ? 1 : -1));
            Control(epoll, Modify, left, Readable | Writable | mode);
            Show(Events(epoll) + Events(epoll));
            Must("recvfrom", left, new byte[2], 2, WaitForAll);
            Control(epoll, Remove, left, 0);
        }

        Control(epoll, Add, left, Readable | PeerClosed | Edge);
        Must("shutdown", right, 1);
        Show(Events(epoll, timeout: -1));
        Must("close", right);
        Show(Events(epoll, timeout: -1));
    }

    private static long Control(long epoll, int operation, long descriptor, int events) =>
        Call("epoll_ctl", epoll, operation, descriptor, Ints(events, 42, 0));

    private static string Events(long epoll, int timeout = 0)
    {
        int[] found = new int[6];
        return $"[{Call("epoll_wait", epoll, found, 2, timeout)} events, mask {found[0]}, data {found[1]}]";
    }

    private static long[] Set(long descriptor)
    {
        long[] set = new long[16];
        set[descriptor / 64] = 1L << (int)(descriptor % 64);
        return set;
    }
}
