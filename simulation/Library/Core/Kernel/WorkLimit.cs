// Time passes in samples, so a suspension of any length costs at most one. While threads are busy, a sample counts only the CPU time that
// each of them has received. While all wait for something else, it counts in full, so that a deadlock reaches the limit too.

using System.Diagnostics;

namespace SimGraph.Simulation.Kernel;

/// <summary>A time limit that does not count the time for which a busy or suspended machine delays the work. Not thread-safe.</summary>
/// <param name="limit">The time that the work may take on an idle machine.</param>
/// <param name="process">The process that does the work, with its descendants; null for this one.</param>
internal sealed class WorkLimit(TimeSpan limit, int? process = null)
{
    private const int Samples = 20;

    private static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan IntervalMax = TimeSpan.FromSeconds(5);

    private long _sampledAt = Stopwatch.GetTimestamp();
    private TimeSpan? _cpu;
    private TimeSpan _used;

    /// <summary>The time between two samples.</summary>
    public TimeSpan Interval { get; } = new(Math.Clamp(limit.Ticks / Samples, IntervalMin.Ticks, IntervalMax.Ticks));

    /// <summary>Takes a sample if one is due. The owner calls it at least once per <see cref="Interval"/>.</summary>
    public bool IsReached() => Stopwatch.GetElapsedTime(_sampledAt) < Interval ? _used >= limit : Sample();

    /// <summary>For an owner that has just waited for one <see cref="Interval"/>. Returns whether the limit is reached.</summary>
    public bool Sample()
    {
        _sampledAt = Stopwatch.GetTimestamp();
        if (!OperatingSystem.IsLinux())
        {
            return Add(TimeSpan.Zero, busyThreads: 0);
        }

        var tree = new ProcessTree(process ?? Environment.ProcessId);
        return Add(tree.CpuTime, tree.CountBusyThreads());
    }

    /// <summary>Counts one sample with the total CPU time so far. Returns whether the limit is reached.</summary>
    public bool Add(TimeSpan cpu, int busyThreads)
    {
        TimeSpan share = busyThreads == 0 ? Interval : (cpu - (_cpu ?? cpu)) / busyThreads;
        _cpu = cpu;
        _used += new TimeSpan(Math.Clamp(share.Ticks, 0, Interval.Ticks));
        return _used >= limit;
    }
}
