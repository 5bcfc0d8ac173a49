// The real /dev, /proc and /sys describe the real computer, and differ in each run. A simulated machine has the devices without hardware,
// and the files of /proc from which programs and .NET read the use of processors and memory.

using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;
using static System.FormattableString;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Generates the files of /dev, /proc and /sys for the running process.</summary>
internal static class KernelFiles
{
    /// <summary>The one folder of the kernel in which a program creates files.</summary>
    public const string SharedMemory = "dev/shm";

    private const string Own = "proc/self", Command = "dotnet";
    private const int ReadOnly = 0b100_100_100;
    private const long UsedKibibytes = 64 << 10, UsedPages = UsedKibibytes / 4;

    private static readonly Dictionary<string, Func<Machine, string>> Texts = new()
    {
        ["proc/cpuinfo"] = static machine => string.Concat(Enumerable.Range(0, machine.Options.Processors)
            .Select(static number => Invariant($"processor\t: {number}\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\n\n"))),
        ["proc/loadavg"] = static _ => KernelTexts.Load,
        ["proc/meminfo"] = static _ => KernelTexts.Memory,
        ["proc/stat"] = static machine =>
            KernelTexts.Statistics(machine.Options.Processors, machine.World.Options.Start.ToUnixTimeSeconds()),
        ["proc/uptime"] = static machine => KernelTexts.Uptime((long)machine.World.Now.TotalSeconds),
        ["proc/sys/kernel/hostname"] = static machine => $"{machine.Name}\n",
        ["proc/sys/kernel/random/uuid"] = static _ => $"{Guid.NewGuid()}\n",
        [$"{Own}/cmdline"] = static _ => $"{Command}\0",
        [$"{Own}/comm"] = static _ => $"{Command}\n",
        [$"{Own}/stat"] = static _ => Invariant(
            $"{Id} ({Command}) R 0 {Id} {Id} 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 0 {UsedKibibytes << 10} {UsedPages} {ulong.MaxValue}")
            + $"{string.Concat(Enumerable.Repeat(" 0", 27))}\n",
        [$"{Own}/statm"] = static _ => Invariant($"{UsedPages} {UsedPages} 0 0 0 {UsedPages} 0\n"),
        [$"{Own}/status"] = static _ => $"Name:\t{Command}\nState:\tR (running)\nPid:\t{Id}\nPPid:\t0\n"
            + string.Concat(((string[])["Peak", "Size", "HWM", "RSS", "Data"])
                .Select(static use => Invariant($"Vm{use}:\t{UsedKibibytes} kB\n")))
            + "VmStk:\t0 kB\nVmSwap:\t0 kB\nThreads:\t1\n",
    };

    private static readonly string[] All =
        [.. Texts.Keys, .. MemoryDevices.Places, $"{SharedMemory}/", $"{Own}/fd/", $"{Own}/task/", "sys/"];

    private static string Id => Environment.ProcessId.ToString(CultureInfo.InvariantCulture);

    public static StoredNode? Describe(string place)
    {
        NodeStatus folder = FileOverlay.StatusOf(node: null, place);
        return place == $"proc/{Id}" ? new(folder with { Mode = NodeStatus.Link | NodeStatus.AllPermissions }, place, Link: "self")
            : Texts.ContainsKey(place) ? new(folder with { Mode = NodeStatus.Regular | ReadOnly }, place, Link: null)
            : MemoryDevices.Places.Contains(place) ? new(MemoryDevices.StatusOf(place), place, Link: null)
            : Array.Exists(All, known => MachineFiles.IsWithin(known, place)) ? new(folder, place, Link: null) : null;
    }

    public static IEnumerable<string> Names(string folder) => All.Append($"proc/{Id}")
        .Where(known => known.Length > folder.Length + 1 && MachineFiles.IsWithin(known, folder))
        .Select(known => known[(folder.Length + 1)..].Split('/')[0]).Distinct();

    /// <summary>Returns null unless the place is a file with a text.</summary>
    public static string? TextOf(string place) => Texts.GetValueOrDefault(place)?.Invoke(InterceptedRun.Current.Process.Machine);

    /// <summary>Refuses the opening of a file of the kernel that is not simulated, unless the caller can do without it.</summary>
    public static void CheckOpening(string path, string place)
    {
        if (KernelTexts.IsOfKernel(place) && !MachineFiles.IsWithin(place, SharedMemory) && Describe(place) is null
            && !InterceptedRun.Really(IsOptional))
        {
            throw InterceptedRun.Current.Refuse(
                $"opens {path}, which belongs to the real computer", "it seems to be missing for code that checks or catches that");
        }
    }

    // Kernels and containers differ, so most code that reads such a file has a handler for its absence. System.IO only passes the call on.
    private static bool IsOptional()
    {
        MethodBase[] callers = [.. new StackTrace().GetFrames().Select(static frame => frame.GetMethod()).OfType<MethodBase>()
            .SkipWhile(static method => method.Module.Assembly == typeof(KernelFiles).Assembly
                || method.DeclaringType?.Namespace?.Split('.') is ["System", "IO", ..] or ["Microsoft", "Win32", ..])];
        return callers.TakeWhile(method => method.Module == callers[0].Module).Any(static method =>
            (method.GetMethodBody()?.ExceptionHandlingClauses ?? []).Count(CatchesMissingFile) > HandlersOfCompiler(method));
    }

    private static bool CatchesMissingFile(ExceptionHandlingClause handler) => handler.Flags == ExceptionHandlingClauseOptions.Filter
        || (handler.Flags == ExceptionHandlingClauseOptions.Clause && typeof(FileNotFoundException).IsAssignableTo(handler.CatchType));

    private static int HandlersOfCompiler(MethodBase method) => typeof(IAsyncStateMachine).IsAssignableFrom(method.DeclaringType) ? 1 : 0;
}
