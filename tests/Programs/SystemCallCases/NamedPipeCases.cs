namespace SimGraph.SystemCallCases;

internal static class NamedPipeCases
{
    private const int PipeMode = 0x1000 | PlainMode;

    public static void EndsComeAndGo()
    {
        Show(Call("mknodat", WorkingFolder, "pipe", PipeMode));
        Show(Call("mknod", "pipe", PipeMode));
        Show((Call("mknod", "file", PlainMode), FileCases.Describe("stat", "file")));
        Show(Call("open", "pipe", WriteOnly | NonBlocking));
        long reader = Must("open", "pipe", NonBlocking);
        Show((Poll(reader), Read(reader), FileCases.Describe("fstat", reader), FileCases.Describe("stat", "pipe")));
        long writer = Must("open", "pipe", WriteOnly | Truncating);
        Show((Read(reader), Write(writer, "abc"), Read(writer), Write(reader, "x"), Call("lseek", reader, 0, FromStart)));
        Show((Number(count => Call("ioctl", reader, UnreadBytes, count)), Call("fcntl", writer, GetFlags) & 3));
        Must("close", writer);
        Show((Poll(reader), Read(reader), Read(reader)));
        writer = Must("open", "pipe", WriteOnly);
        Show((Poll(reader), Write(writer, "lost")));
        Must("close", reader);
        Show((Poll(writer), Write(writer, "x")));
        Must("close", writer);
        long both = Must("open", "pipe", ReadWrite | NonBlocking);
        Must("unlink", "pipe");
        Show((Read(both), Write(both, "own"), Poll(both), Read(both)));
    }

    public static void OpensAndWritesWait() => Show(ProcessCases.Shell("""
        mkfifo pipe
        seq 30000 > pipe & cksum < pipe; wait
        cat pipe & echo short > pipe; wait
        timeout 0.01 cat pipe; echo $?
        yes > pipe & head -n 1 pipe; wait $!; echo $?
        bash -c 'cat <(echo substituted) <(echo twice)'
        """));
}
