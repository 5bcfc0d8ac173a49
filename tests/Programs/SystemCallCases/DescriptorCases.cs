namespace SimGraph.SystemCallCases;

internal static class DescriptorCases
{
    private const int Duplicate = 0, DuplicateCloseOnExec = 1030, GetPipeSize = 1032, SetNonBlocking = 0x5421, GetTerminal = 0x5401;

    public static void CopiesShareThePositionAndStatusFlags()
    {
        long file = Create("file", "abcdef"), copy = Must("fcntl", file, DuplicateCloseOnExec, 0);
        Show(Read(file, 2) + Read(copy, 2));
        Show(Call("fcntl", file, GetDescriptorFlags));
        Show(Call("fcntl", copy, GetDescriptorFlags));
        Show(Call("fcntl", file, SetFlags, Appending));
        Show(Call("fcntl", copy, GetFlags) & (Appending | 3));
        Show(Call("dup2", copy, 200));
        Show(Call("fcntl", 200, GetDescriptorFlags));
        Show(Call("fcntl", file, Duplicate, 200));
        Show(Call("dup2", 200, 200));
        Show(Call("dup3", 200, 200, 0));
        Show(Call("dup2", NeverOpened, 200));
        Show(Call("close_range", 200, 201, 0));
        Show(Call("close", 201));
        Show(Call("close", -1));
        Must("close", file);
        Show(Call("dup", copy) == file);
        Show(Call("ioctl", file, GetTerminal, new byte[64]));
    }

    public static void LowNumbersCanBeReplaced()
    {
        (long reader, long writer) = Pipe();
        Show(Call("dup2", reader, 0));
        Show(Call("dup2", writer, 3));
        Show(Write(3, "abc"));
        Show(Read(0));
        Show(Call("close", 0));
        Show(Call("open", "/dev/null", ReadOnly));
    }

    public static void PipesReportTheirEnds()
    {
        (long reader, long writer) = Pipe(NonBlocking);
        Show(Read(reader));
        Show(Read(reader, 0));
        Show((Poll(reader), Poll(writer)));
        Show(Write(writer, "abc"));
        Show(Write(reader, "abc"));
        Show(Read(writer));
        Show(Call("lseek", reader, 0, FromStart));
        Show(Number(count => Call("ioctl", reader, UnreadBytes, count)));
        Must("close", writer);
        Show(Poll(reader));
        Show(Read(reader));
        Show(Poll(reader));
        Show(Read(reader));
        (reader, writer) = Pipe();
        Must("close", reader);
        Show(Poll(writer));
        SetHandler(SigPipe, DefaultAction);
        Show(StatusOf(Fork(() => Write(writer, "x"))));
        SetHandler(SigPipe, IgnoreAction);
        Show(Write(writer, "x"));
    }

    public static void FullPipesBlock()
    {
        (long reader, long writer) = Pipe();
        byte[] block = new byte[200_000];
        Show(Call("ioctl", writer, SetNonBlocking, Ints(1)));
        long size = Must("fcntl", writer, GetPipeSize);
        Show(Call("write", writer, block, block.Length) == size);
        Show(Write(writer, "x"));
        Show(Poll(writer));
        Must("fcntl", writer, SetFlags, 0);
        long child = Fork(() => Show(Call("write", writer, block, block.Length)));
        Must("close", writer);
        long total = 0;
        for (long count; (count = Must("read", reader, block, block.Length)) > 0;)
        {
            total += count;
        }

        Show((StatusOf(child), total - size));
    }

    public static void EventCounters()
    {
        const int Semaphore = 1;
        long counter = Must("eventfd2", 2, NonBlocking), semaphore = Must("eventfd2", 2, NonBlocking | Semaphore);
        long[] value = [3];
        Show(Call("write", counter, value, 8));
        Show(Call("read", counter, value, 4));
        Show((Call("read", counter, value, 8), value[0]));
        Show(Call("read", counter, value, 8));
        Show(Poll(counter));
        Show(Call("write", counter, Longs(-1), 8));
        Show(Call("write", counter, Longs(-2), 8));
        Show(Call("write", counter, Longs(1), 8));
        Show(Poll(counter));
        Show((Call("read", semaphore, value, 8), value[0], Poll(semaphore)));
    }
}
