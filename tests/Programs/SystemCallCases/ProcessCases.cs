namespace SimGraph.SystemCallCases;

internal static class ProcessCases
{
    private const int NoHang = 1, Stopped = 2, Exited = 4, Continued = 8, KeepWaitable = 0x1000000, SigContinue = 18, SigStop = 19;

    public static void ChildrenAreWaitedForOnce()
    {
        Show(StatusOf(-1));
        long parent = Must("getpid"), file = Create("file", "abcd"), reader = Pipe().Reader;
        long child = Fork(() =>
        {
            Show((Call("getppid") == parent, Call("getpid") == Call("gettid"), Read(file, 2)));
            Call("exit_group", 0x103);
        });
        int[] info = new int[32];
        Show((Call("waitid", 1, child, info, Exited | KeepWaitable), info[0], info[2], info[4] == child, info[6]));
        Show(Call("kill", child, 0));
        Show(StatusOf(child));
        Show(StatusOf(child));
        Show(Call("kill", child, 0));
        Show(Read(file));
        child = Fork(() => Read(reader));
        Show(Call("wait4", child, 0, NoHang, 0));
        Show(Call("kill", child, SigKill));
        Show(StatusOf(-1));
        SetHandler(SigChild, IgnoreAction);
        Show(StatusOf(Fork(static () => { })));
    }

    public static void ChildrenStopAndContinue()
    {
        long reader = Pipe().Reader, child = Fork(() => Read(reader));
        Must("kill", child, SigStop);
        Show(StatusOf(child, Stopped));
        Must("kill", child, SigContinue);
        Show(StatusOf(child, Continued));
        Must("kill", child, SigKill);
        Show(StatusOf(child));
    }

    public static void GroupsReceiveSignals()
    {
        long own = Must("getpid"), reader = Pipe().Reader;
        Show(Call("setsid") == own);
        Show(Call("setsid"));
        Show((Call("getpgid", 0) == own, Call("getsid", 0) == own));
        SetHandler(SigUser1, DefaultAction);
        long first = Fork(() => Read(reader)), second = Fork(() => Read(reader));
        Show(Call("setpgid", first, first));
        Show(Call("setpgid", second, first));
        Show(Call("kill", -first, SigUser1));
        Show((StatusOf(-first), StatusOf(-first), StatusOf(-first)));
    }

    public static void ExecKeepsDescriptorsAndIgnoredSignals()
    {
        Create("text", "abc");
        Show(Call("execve", "missing", Longs(0), Longs(0)));
        Show(Call("execve", "text", Longs(0), Longs(0)));
        Must("dup3", Create("kept", "kept\n"), 8, 0);
        Must("dup3", Create("closed", "closed\n"), 9, CloseOnExec);
        SetHandler(SigUser1, IgnoreAction);
        Show(Shell("cat <&8; (cat <&9) 2> /dev/null || echo no descriptor; kill -USR1 $$; echo $0 $NAME; exit 3"));
    }

    public static void ShellScripts() => Show(Shell("""
        mkdir -p a/b && printf '3\n1\n2\n' > a/b/numbers && cp -r a c && mv c/b c/d && ln -s c/d/numbers link
        sort link | head -n 2; wc -c < link; ls -R; rm -r a c link; ls
        yes | head -n 1
        printf '#!/bin/sh\necho script $1\n' > script; chmod +x script; ./script runs
        trap 'echo trapped' USR2; kill -USR2 $$
        (sleep 1000 & kill -KILL $!; wait $!; echo $?) 2> /dev/null
        timeout 0.01 sleep 1000; echo $?
        echo $(echo nested $(exit 4; echo never) $?)
        """));

    public static void DescriptorsHaveNames() => Show(Shell("""
        echo piped | cat /dev/stdin; (echo named > /dev/stdout) | cat; (echo error > /dev/stderr) 2>&1 | cat
        echo file > file; cat /dev/fd/4 4< file; head -c 4 < /bin/sh | tail -c 3; echo
        """));

    public static void OrphansContinue()
    {
        (long reader, long writer) = Pipe();
        (long gate, long opener) = Pipe();
        long parent = Fork(() => Fork(() => Write(writer, Read(gate))));
        Show(StatusOf(parent));
        Show(StatusOf(-1));
        Must("close", writer);
        Write(opener, "alive");
        Show(Read(reader) + Read(reader));
    }

    public static void Limits()
    {
        const int OpenFiles = 7;
        long[] limit = [300, 400];
        Show(Call("setrlimit", OpenFiles, limit));
        Show(Call("setrlimit", OpenFiles, Longs(400, 300)));
        Show((Call("prlimit64", 0, OpenFiles, 0, limit), limit[0], limit[1]));
        Show(Call("dup2", 1, 299));
        Show(Call("dup2", 1, 300));
    }

    internal static long Shell(string script) => StatusOf(Fork(() =>
    {
        SetHandler(SigPipe, DefaultAction);
        long[] arguments = [AddressOf("sh"), AddressOf("-c"), AddressOf(script), AddressOf("name"), 0];
        Must("execve", "/bin/sh", arguments, Longs(AddressOf("PATH=/usr/bin:/bin"), AddressOf("NAME=value"), 0));
    }));
}
