using System.Runtime.InteropServices;

namespace SimGraph.SystemCallCases;

internal static unsafe class SignalCases
{
    private const int Unblock = 1, WithInfo = 4, Restart = 0x10000000, Once = 1 << 31, SigRealTime = 40;

    // Managed code can handle a signal only while its thread is in a system call. Timers use a function that has no effect.
    private static long Printing => (long)(delegate* unmanaged<int, int*, void*, void>)&PrintSignal;

    private static long Silent => NativeLibrary.GetExport(NativeLibrary.Load("libc.so.6"), "abs");

    public static void HandlersRunBeforeTheCallReturns()
    {
        long own = Must("getpid");
        SetHandler(SigUser1, Printing, WithInfo);
        Show(Call("kill", own, SigUser1));
        Show(Call("tgkill", own, own, SigUser1));
        Show(Call("kill", own, 65));
        Show(Call("rt_sigaction", SigKill, new long[4], 0, 8));
        Show(StatusOf(Fork(static () =>
        {
            SetHandler(SigUser1, Printing, WithInfo | Once);
            Call("kill", Must("getpid"), SigUser1);
            Call("kill", Must("getpid"), SigUser1);
        })));
    }

    public static void BlockedSignalsStayPending()
    {
        foreach (int signal in Ints(SigUser1, SigRealTime))
        {
            SetHandler(signal, Printing, WithInfo);
            Block(signal);
            Must("kill", Must("getpid"), signal);
            Must("kill", Must("getpid"), signal);
            Show(Pending());
            StatusOf(Fork(static () => Show(Pending())));
            Show(Call("rt_sigprocmask", Unblock, SignalSet(signal), 0, 8));
        }

        Block(SigUser1);
        Must("kill", Must("getpid"), SigUser1);
        SetHandler(SigUser1, IgnoreAction);
        Show(Pending());
    }

    public static void WaitsReplaceTheMask()
    {
        long own = Must("getpid");
        long[] none = [0], mask = [0];
        SetHandler(SigUser1, Printing, WithInfo | Restart);
        Block(SigUser1);
        Must("kill", own, SigUser1);
        Show(Call("rt_sigsuspend", none, 8));
        Must("kill", own, SigUser1);
        Show(Call("ppoll", 0, 0, 0, none, 8));
        Must("kill", own, SigUser1);
        Show(Call("epoll_pwait", Must("epoll_create1", 0), new int[3], 1, -1, none, 8));
        Show((Call("rt_sigprocmask", 0, 0, mask, 8), mask[0]));
    }

    public static void FaultsReachTheirHandlers()
    {
        // The runtime turns SIGSEGV and SIGFPE into exceptions.
        int[]? missing = Must("getpid") > 0 ? null : [];
        Show(Failure(() => missing!.Length));
        Show(Failure(() => 1 / (int)Call("sched_yield")));

        static string Failure(Func<int> compute)
        {
            try
            {
                return $"{compute()}";
            }
            catch (SystemException failure)
            {
                return failure.GetType().Name;
            }
        }
    }

    public static void SignalsCanBeRead()
    {
        Block(SigUser2);
        Block(SigChild);
        int[] info = new int[32];
        Show(Call("rt_sigtimedwait", SignalSet(SigUser2), info, Longs(0, Millisecond), 8));
        long own = Must("getpid"), signals = Must("signalfd4", -1, SignalSet(SigChild), 8, NonBlocking);
        Show(Call("read", signals, info, 128));
        long child = Fork(() => Call("kill", own, SigUser2));
        Show((Call("rt_sigtimedwait", SignalSet(SigUser2), info, 0, 8), info[2], info[4] == child));
        WaitFor(signals);
        Show(Call("read", signals, info, 8));
        Show((Call("read", signals, info, 128), info[0], info[2], info[3] == child));
        Show(Poll(signals));
    }

    public static void HandlersInterruptWaits()
    {
        (long reader, long writer) = Pipe();
        SetHandler(SigAlarm, Silent);
        Must("setitimer", 0, Longs(0, 2000, 0, 2000), 0);
        Show(Read(reader));
        Show(Call("pause"));
        Show(Call("futex", Ints(0), 0, 0, 0));
        SetHandler(SigAlarm, Silent, Restart);
        long[] left = [0, 0];
        Show((Call("nanosleep", Longs(100_000, 0), left), left[0] > 90_000));
        Show(Call("poll", 0, 0, -1));
        long child = Fork(() =>
        {
            Call("nanosleep", Longs(0, 10 * Millisecond), 0);
            Write(writer, "restarted");
        });
        Show(Read(reader));
        Show(StatusOf(child));
    }

    private static long Pending()
    {
        long[] set = [0];
        Must("rt_sigpending", set, 8);
        return set[0];
    }

    [UnmanagedCallersOnly]
    private static void PrintSignal(int signal, int* info, void* context) =>
        Print($"signal {signal}, code {info[2]}, from this process: {info[4] == Must("getpid")}");
}
