using System.Globalization;

namespace SimGraph.Simulation.Kernel;

/// <summary>A Linux process and its descendants, as /proc shows them at one moment.</summary>
internal sealed class ProcessTree
{
    // Positions in /proc/PID/stat, after the name. The times are utime, stime, cutime and cstime, in hundredths of a second.
    private const int ParentField = 1;
    private const int TimesField = 11;
    private const int TimeFields = 4;
    private const int MillisecondsPerTick = 10;

    private readonly Usage[] _members;

    public ProcessTree(int root)
    {
        Usage[] all = UsagesIn("/proc");
        ILookup<long, Usage> children = all.ToLookup(static process => process.Parent);
        IEnumerable<Usage> TreeOf(Usage process) => children[process.Id].SelectMany(TreeOf).Prepend(process);
        _members = [.. all.Where(process => process.Id == root).SelectMany(TreeOf)];
    }

    public TimeSpan CpuTime => TimeSpan.FromMilliseconds(_members.Sum(static process => process.Ticks) * MillisecondsPerTick);

    /// <summary>Counts the threads that run, wait for a processor or the disk, or are suspended. The caller does not count.</summary>
    public int CountBusyThreads()
    {
        string? caller = Path.GetFileName(new FileInfo("/proc/thread-self").LinkTarget);
        return _members.SelectMany(static process => UsagesIn($"/proc/{process.Id}/task"))
            .Count(thread => thread.State is "R" or "D" or "T" && $"{thread.Id}" != caller);
    }

    private static Usage[] UsagesIn(string folder)
    {
        try
        {
            return [.. Directory.EnumerateDirectories(folder).Select(UsageOf).OfType<Usage>()];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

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
                : new Usage(id, fields[0], NumberOf(fields[ParentField]), fields.Skip(TimesField).Take(TimeFields).Sum(NumberOf));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static long NumberOf(string field) => long.Parse(field, CultureInfo.InvariantCulture);

    private sealed record Usage(long Id, string State, long Parent, long Ticks);
}
