using static System.FormattableString;

namespace SimGraph.Posix.Files;

/// <summary>The files of /proc that describe a simulated machine. It is always idle, and half of its memory is free.</summary>
internal static class KernelTexts
{
    public const long MemoryBytes = 4L << 30;
    public const string Load = "0.00 0.00 0.00 1/1 1\n";

    private const long Kibibytes = MemoryBytes >> 10;

    public static string Memory { get; } =
        Invariant($"MemTotal: {Kibibytes} kB\nMemFree: {Kibibytes / 2} kB\nMemAvailable: {Kibibytes / 2} kB\n")
        + "Buffers: 0 kB\nCached: 0 kB\nSwapTotal: 0 kB\nSwapFree: 0 kB\nHugePages_Total: 0\nHugepagesize: 2048 kB\n";

    /// <summary>Whether the place is in a file system of the kernel, where programs create nothing.</summary>
    public static bool IsOfKernel(string place) =>
        place.AsSpan(0, place.IndexOf('/', StringComparison.Ordinal) is var end and >= 0 ? end : place.Length) is "dev" or "proc" or "sys";

    public static string Statistics(int processors, long bootSeconds)
    {
        const string Times = "0 0 0 0 0 0 0 0 0 0";
        string each = string.Concat(Enumerable.Range(0, processors).Select(static number => Invariant($"cpu{number} {Times}\n")));
        return Invariant($"cpu  {Times}\n{each}btime {bootSeconds}\n");
    }

    public static string Uptime(long seconds) => Invariant($"{seconds}.00 0.00\n");
}
