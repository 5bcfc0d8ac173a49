using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.SystemCalls;
using SimGraph.Posix;
using SimGraph.Posix.Libraries;

namespace SimGraph.Hosting.Guest.Runtime.Libc;

/// <summary>The functions of the C library for the process, its machine, time and random numbers.</summary>
internal static unsafe partial class LibcProcess
{
    private const long NanosecondsPerSecond = 1_000_000_000, NanosecondsPerMillisecond = 1_000_000, NanosecondsPerMicrosecond = 1_000;

    public static NativeFunction[] Functions =>
    [
        new("getpid", "", static (_, ref real) => ProcessHandlers.GetPid(ref real)),
        new("getppid", "", static (_, ref _) => 1),
        new("getuid geteuid getgid getegid", "", static (_, ref _) => ProgramUser.Id),
        new("getpwuid_r", "ipplp", FindUser),
        new("umask", "i", static (_, ref _) => 0x12),
        new("gettid pthread_self", "", static (_, ref _) => ThreadId()),
        new("syscall", "iLLLLL", CallByNumber),
        new("exit _exit _Exit", "i", static (a, ref _) => Exit(a.Int(0))),
        new("getenv secure_getenv", "p", static (a, ref _) =>
            Marshal.StringToCoTaskMemUTF8(Environment.GetEnvironmentVariable(a.Text(0)))),
        new("gethostname", "pl", static (a, ref real) => HostNameHandlers.GetHostName(a.Bytes(0), a.Count(1), ref real)),
        new("uname", "p", DescribeSystem),
        new("sysconf", "i", ReadConfiguration),
        new("get_nprocs get_nprocs_conf", "", static (_, ref _) => Environment.ProcessorCount),
        new("sched_getcpu", "", static (_, ref _) => 0),
        new("sched_getaffinity pthread_getaffinity_np", "llp", static (a, ref _) =>
            ReadAffinity(new Span<byte>(a.Bytes(2), a.Count(1)))),
        new("getrandom", "pli", static (a, ref real) => FillRandomly(a, ref real)),
        new("clock_gettime", "ip", static (a, ref _) => Store(a.Bytes(1), Now(a.Int(0)), unit: 1)),
        new("gettimeofday", "pL", static (a, ref _) => Store(a.Bytes(0), Now(clock: 0), NanosecondsPerMicrosecond)),
        new("time", "l", ReadSeconds),
        new("sleep", "i", static (a, ref _) => Sleep((uint)a[0] * NanosecondsPerSecond)),
        new("usleep", "i", static (a, ref _) => Sleep((uint)a[0] * NanosecondsPerMicrosecond)),
        new("nanosleep", "pL", static (a, ref _) => Sleep((((long*)a[0])[0] * (double)NanosecondsPerSecond) + ((long*)a[0])[1])),
        new("sched_yield", "", Yield),
        new("madvise", "lli", Advise),

        // These would tune the operating system process, which all machines share.
        new("mlock munlock mlockall munlockall posix_madvise setpriority setrlimit setrlimit64", "", static (_, ref _) => 0),
        new("sched_setaffinity pthread_setaffinity_np pthread_setname_np", "", static (_, ref _) => 0),
    ];

    private static long FindUser(NativeArguments a, ref bool real)
    {
        int error = UserHandlers.GetPwUidR((uint)a[0], (UserHandlers.Account*)a[1], a.Bytes(2), a.Count(3), ref real);
        *(long*)a[4] = error == 0 ? a[1] : 0;
        return error;
    }

    private static long ThreadId()
    {
        bool real = false;
        return ProcessHandlers.GetPid(ref real) + Environment.CurrentManagedThreadId - 1;
    }

    private static long CallByNumber(NativeArguments a, ref bool real)
    {
        bool isX64 = RuntimeInformation.ProcessArchitecture == Architecture.X64;
        switch (isX64, a.Int(0))
        {
            case (true, 39) or (false, 172):
                return ProcessHandlers.GetPid(ref real);
            case (true, 186) or (false, 178):
                return ThreadId();
            default:
                NativeCalls.RefuseLibc("syscall", $"with the number {a.Int(0)}");
                real = true;
                return 0;
        }
    }

    private static long Yield(NativeArguments a, ref bool real)
    {
        _ = Thread.Yield();
        return 0;
    }

    // Advice can discard the pages of an anonymous mapping, which the program then expects to read as zeros.
    private static long Advise(NativeArguments a, ref bool real)
    {
        real = Caller.Process!.Mappings.Find((nint)a[0]) is null;
        return 0;
    }

    private static int Exit(int code)
    {
        Caller.Process!.Exit(code & byte.MaxValue);
        Caller.Threads.Wait(static () => false, Timeout.Infinite, "its process to end");
        return 0;
    }

    private static long DescribeSystem(NativeArguments a, ref bool real)
    {
        const int FieldBytes = 65;
        _ = RealUname(a.Bytes(0));
        new Span<byte>(a.Bytes(0) + FieldBytes, FieldBytes).Clear();
        return HostNameHandlers.GetHostName(a.Bytes(0) + FieldBytes, FieldBytes, ref real);
    }

    private static long ReadConfiguration(NativeArguments a, ref bool real)
    {
        const int ConfiguredProcessors = 83, OnlineProcessors = 84, Pages = 85, FreePages = 86;
        real = a.Int(0) is not (ConfiguredProcessors or OnlineProcessors or FreePages);

        // The real amount of free memory changes between runs.
        return a.Int(0) == FreePages ? RealSysconf(Pages) / 2 : Environment.ProcessorCount;
    }

    private static int ReadAffinity(Span<byte> mask)
    {
        mask.Clear();
        for (int processor = 0; processor < Math.Min(Environment.ProcessorCount, mask.Length * 8); processor++)
        {
            mask[processor / 8] |= (byte)(1 << (processor % 8));
        }

        return 0;
    }

    private static int FillRandomly(NativeArguments a, ref bool real)
    {
        RandomHandlers.FillRandomly(a.Bytes(0), a.Count(1), ref real);
        return a.Count(1);
    }

    /// <summary>In nanoseconds.</summary>
    private static long Now(int clock)
    {
        const int WallClock = 0, CoarseWallClock = 5, BootTime = 7;
        bool real = false;
        return clock is WallClock or CoarseWallClock ? ClockHandlers.GetSystemTimeAsTicks(ref real) * TimeSpan.NanosecondsPerTick
            : (long)ClockHandlers.GetTimestamp(ref real)
                + (clock == BootTime ? Caller.Process!.Machine.Clock.MissedTicks * TimeSpan.NanosecondsPerTick : 0);
    }

    /// <summary>Fills a <c>timespec</c> or a <c>timeval</c>.</summary>
    private static int Store(byte* time, long nanoseconds, long unit)
    {
        ((long*)time)[0] = nanoseconds / NanosecondsPerSecond;
        ((long*)time)[1] = nanoseconds % NanosecondsPerSecond / unit;
        return 0;
    }

    private static long ReadSeconds(NativeArguments a, ref bool real)
    {
        long seconds = Now(clock: 0) / NanosecondsPerSecond;
        return a[0] == 0 ? seconds : *(long*)a[0] = seconds;
    }

    private static int Sleep(double nanoseconds)
    {
        if (nanoseconds < 0)
        {
            return Errno.Fail(ErrorNumber.InvalidArgument);
        }

        Caller.Threads.Wait(static () => false, (int)Math.Ceiling(nanoseconds / NanosecondsPerMillisecond), "the end of a sleep");
        return 0;
    }

    [LibraryImport("libc", EntryPoint = "uname")]
    private static partial int RealUname(byte* names);

    [LibraryImport("libc", EntryPoint = "sysconf")]
    private static partial long RealSysconf(int name);
}
