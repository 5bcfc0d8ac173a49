using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The functions of the C library that must agree with what .NET says about the process, its machine and the time.</summary>
internal static unsafe class LibcProcess
{
    private const int ConfiguredProcessors = 83, OnlineProcessors = 84, FieldBytes = 65;

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Returns null if the call is not simulated.</summary>
    public static NativeAnswer? Find(string function, object? first) => function switch
    {
        "getpid" => static _ => Environment.ProcessId,
        "gettid" => static _ => Environment.ProcessId + Run.Process.Part<ThreadNumbers>().Of(Run.Baton.EnsureSelf()),
        "sched_getcpu" => static _ => Thread.GetCurrentProcessorId(),
        "gethostname" when IsBuffer(first) => static arguments => CopyName(new(arguments.Bytes(0), arguments.Count(1))),
        "time" => ReadSeconds,
        "clock_gettime" when OperatingSystem.IsLinux() => ReadClock,
        "uname" when OperatingSystem.IsLinux() && IsBuffer(first) => DescribeSystem,
        "sysconf" when OperatingSystem.IsLinux() && Marshalling.NumberOf(first) is ConfiguredProcessors or OnlineProcessors =>
            static _ => Environment.ProcessorCount,
        _ => null,
    };

    /// <summary>Whether the calls of a function that are not simulated only read a fact about the computer.</summary>
    public static bool MayBeReal(string function) => function is "uname" or "sysconf";

    /// <summary>Returns the address of a simulated function; 0 if there is none.</summary>
    public static nint AddressOf(string function) => OperatingSystem.IsWindows() ? 0 : function switch
    {
        "getpid" => (nint)(delegate* unmanaged<int>)&GetProcessByAddress,
        "gettid" when OperatingSystem.IsLinux() => (nint)(delegate* unmanaged<int>)&GetThreadByAddress,
        "sched_getcpu" when OperatingSystem.IsLinux() => (nint)(delegate* unmanaged<int>)&GetProcessorByAddress,
        "gethostname" => (nint)(delegate* unmanaged<nint, nint, int>)&GetNameByAddress,
        "time" => (nint)(delegate* unmanaged<nint, long>)&ReadSecondsByAddress,
        "uname" => (nint)(delegate* unmanaged<nint, int>)&DescribeSystemByAddress,
        "sysconf" => (nint)(delegate* unmanaged<int, long>)&GetSettingByAddress,
        _ => 0,
    };

    // An address may outlive its run in a shared field. These functions change nothing, so the real one answers then.
    private static long Call(string function, nint first = 0, nint second = 0)
    {
        if (PatchedRuntime.Current is null || Find(function, first) is not { } answer)
        {
            return CallReally(function, first, second);
        }

        return LibcFiles.Guard(() =>
        {
            long* arguments = stackalloc long[] { first, second };
            return answer(new NativeArguments(arguments));
        });
    }

    private static long CallReally(string function, nint first, nint second = 0)
    {
        nint real = InterceptedRun.Really(() => NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), function));
        return ((delegate* unmanaged<nint, nint, long>)real)(first, second);
    }

    [UnmanagedCallersOnly]
    private static int GetProcessByAddress() => (int)Call("getpid");

    [UnmanagedCallersOnly]
    private static int GetThreadByAddress() => (int)Call("gettid");

    [UnmanagedCallersOnly]
    private static int GetProcessorByAddress() => (int)Call("sched_getcpu");

    [UnmanagedCallersOnly]
    private static int GetNameByAddress(nint target, nint capacity) =>
        target == 0 ? LibcFiles.Fail(LibcFiles.BadAddress) : (int)Call("gethostname", target, capacity);

    [UnmanagedCallersOnly]
    private static long ReadSecondsByAddress(nint target) => Call("time", target);

    [UnmanagedCallersOnly]
    private static int DescribeSystemByAddress(nint target) => (int)Call("uname", target);

    [UnmanagedCallersOnly]
    private static long GetSettingByAddress(int name) => Call("sysconf", name);

    private static bool IsBuffer(object? argument) => argument is byte[] or StringBuilder or (nint and not (nint)0);

    private static long CopyName(Span<byte> target) =>
        Encoding.UTF8.TryGetBytes($"{Environment.MachineName}\0", target, out _) ? 0 : LibcFiles.Fail(ErrorNumber.NameTooLong);

    private static long ReadSeconds(NativeArguments arguments)
    {
        long seconds = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        return arguments[0] == 0 ? seconds : *(long*)arguments[0] = seconds;
    }

    private static long ReadClock(NativeArguments arguments)
    {
        const int Wall = 0, OfProcess = 2, OfThread = 3, CoarseWall = 5;
        long ticks = arguments.Int(0) switch
        {
            Wall or CoarseWall => (DateTime.UtcNow - DateTime.UnixEpoch).Ticks,
            OfProcess or OfThread => Environment.CpuUsage.TotalTime.Ticks,
            _ => Stopwatch.GetElapsedTime(startingTimestamp: 0).Ticks,
        };
        if (arguments[1] == 0)
        {
            return LibcFiles.Fail(LibcFiles.BadAddress);
        }

        long* time = (long*)arguments.Bytes(1);
        (time[0], time[1]) = (ticks / TimeSpan.TicksPerSecond, ticks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick);
        return 0;
    }

    // The second field is the name of the host.
    private static long DescribeSystem(NativeArguments arguments)
    {
        _ = CallReally("uname", (nint)arguments[0]);
        var name = new Span<byte>(arguments.Bytes(0) + FieldBytes, FieldBytes);
        name.Clear();
        return CopyName(name);
    }

    private sealed class ThreadNumbers
    {
        private readonly Dictionary<RunThread, int> _numbers = [];

        public int Of(RunThread thread) => _numbers.TryGetValue(thread, out int number) ? number : _numbers[thread] = _numbers.Count;
    }
}
