using System.Diagnostics;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Measures the CPU time that is used after its creation. Not thread-safe.</summary>
/// <param name="countsChildren">Whether all descendants of this process count, both running and ended ones. That needs Linux.</param>
internal sealed class CpuClock(bool countsChildren)
{
    private readonly TimeSpan _before = Read(countsChildren);
    private long _readAt = Stopwatch.GetTimestamp();
    private TimeSpan _elapsed;

    /// <summary>Reads the clock, and keeps the result for <see cref="HasReached"/>.</summary>
    public TimeSpan Measure()
    {
        // The time of a process that outlives its parent is lost, but the clock never goes back.
        _readAt = Stopwatch.GetTimestamp();
        _elapsed = new TimeSpan(Math.Max(_elapsed.Ticks, (Read(countsChildren) - _before).Ticks));
        return _elapsed;
    }

    /// <summary>Cheap enough for every run: it reads the clock only if all cores together can have reached the limit.</summary>
    public bool HasReached(TimeSpan? limit) =>
        _elapsed >= limit || (_elapsed + (Stopwatch.GetElapsedTime(_readAt) * Environment.ProcessorCount) >= limit && Measure() >= limit);

    /// <summary>Returns the CPU time of a Linux process and its descendants.</summary>
    public static TimeSpan OfTree(int root) => new ProcessTree(root).CpuTime;

    private static TimeSpan Read(bool countsChildren) =>
        countsChildren && OperatingSystem.IsLinux() ? OfTree(Environment.ProcessId) : Environment.CpuUsage.TotalTime;
}
