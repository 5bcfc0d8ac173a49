using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Posix;
using SimGraph.Posix.Libraries;
using SimGraph.Simulation.Interception.Threads;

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
        "uname" when OperatingSystem.IsLinux() && IsBuffer(first) => DescribeSystem,
        "sysconf" when OperatingSystem.IsLinux() && Marshalling.NumberOf(first) is ConfiguredProcessors or OnlineProcessors =>
            static _ => Environment.ProcessorCount,
        _ => null,
    };

    /// <summary>Whether the calls of a function that are not simulated only read a fact about the computer.</summary>
    public static bool MayBeReal(string function) => function is "uname" or "sysconf";

    private static bool IsBuffer(object? argument) => argument is byte[] or StringBuilder or (nint and not (nint)0);

    private static long CopyName(Span<byte> target) =>
        Encoding.UTF8.TryGetBytes($"{Environment.MachineName}\0", target, out _) ? 0 : LibcFiles.Fail(ErrorNumber.NameTooLong);

    private static long ReadSeconds(NativeArguments arguments)
    {
        long seconds = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        return arguments[0] == 0 ? seconds : *(long*)arguments[0] = seconds;
    }

    // The second field is the name of the host.
    private static long DescribeSystem(NativeArguments arguments)
    {
        nint real = InterceptedRun.Really(static () => NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "uname"));
        _ = ((delegate* unmanaged<byte*, int>)real)(arguments.Bytes(0));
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
