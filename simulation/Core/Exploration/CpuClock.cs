using System.Diagnostics;
using System.Globalization;

namespace SimGraph.Simulation.Exploration;

/// <summary>Measures the CPU time that is used after its creation. Not thread-safe.</summary>
/// <param name="countsChildren">Whether all descendants of this process count, both running and ended ones. That needs Linux.</param>
internal sealed class CpuClock(bool countsChildren)
{
    // Positions in /proc/PID/stat, after the name. The times are utime, stime, cutime and cstime, in hundredths of a second.
    private const int ParentField = 1;
    private const int TimesField = 11;
    private const int TimeFields = 4;
    private const int MillisecondsPerTick = 10;

    private readonly TimeSpan _before = Read(countsChildren);
    private long _readAt = Stopwatch.GetTimestamp();
    private TimeSpan _elapsed;

    public TimeSpan Elapsed
    {
        get
        {
            // The time of a process that outlives its parent is lost, but the clock never goes back.
            _readAt = Stopwatch.GetTimestamp();
            _elapsed = new TimeSpan(Math.Max(_elapsed.Ticks, (Read(countsChildren) - _before).Ticks));
            return _elapsed;
        }
    }

    /// <summary>Cheap enough for every run: it reads the clock only if all cores together can have reached the limit.</summary>
    public bool HasReached(TimeSpan? limit) =>
        _elapsed >= limit || (_elapsed + (Stopwatch.GetElapsedTime(_readAt) * Environment.ProcessorCount) >= limit && Elapsed >= limit);

    /// <summary>Returns the CPU time of a Linux process and its descendants.</summary>
    public static TimeSpan OfTree(int root)
    {
        Usage[] all = [.. Directory.EnumerateDirectories("/proc").Select(UsageOf).OfType<Usage>()];
        ILookup<long, Usage> children = all.ToLookup(static process => process.Parent);
        long TicksOf(Usage process) => process.Ticks + children[process.Id].Sum(TicksOf);
        return TimeSpan.FromMilliseconds(all.Where(process => process.Id == root).Sum(TicksOf) * MillisecondsPerTick);
    }

    private static TimeSpan Read(bool countsChildren) =>
        countsChildren && OperatingSystem.IsLinux() ? OfTree(Environment.ProcessId) : Environment.CpuUsage.TotalTime;

    /// <summary>Returns null if the folder is not that of a process, or if the process has just ended.</summary>
    private static Usage? UsageOf(string folder)
    {
        if (!long.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out long id))
        {
            return null;
        }

        try
        {
            string line = File.ReadAllText(Path.Combine(folder, "stat"));
            string[] fields = line[(line.LastIndexOf(')') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return fields.Length < TimesField + TimeFields ? null
                : new Usage(id, NumberOf(fields[ParentField]), fields.Skip(TimesField).Take(TimeFields).Sum(NumberOf));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static long NumberOf(string field) => long.Parse(field, CultureInfo.InvariantCulture);

    private sealed record Usage(long Id, long Parent, long Ticks);
}
