using System.Diagnostics;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>The real time and the CPU time that a search for requests may take. Each is null if the command has no such limit.</summary>
internal sealed record SearchLimit(TimeSpan? Time, TimeSpan? CpuTime)
{
    public bool IsUsedUp => Time <= TimeSpan.Zero || CpuTime <= TimeSpan.Zero;

    /// <summary>Starts the clocks. The returned function tells what is left.</summary>
    public Func<SearchLimit> Start()
    {
        long start = Stopwatch.GetTimestamp();
        CpuClock? cpu = CpuTime is null ? null : new CpuClock(countsChildren: true);
        return () => new SearchLimit(Time - Stopwatch.GetElapsedTime(start), CpuTime - cpu?.Measure());
    }

    /// <summary>Starts the clocks. The returned function tells whether the limit is used up, and is cheap to call.</summary>
    public Func<bool> Watch()
    {
        long start = Stopwatch.GetTimestamp();
        CpuClock? cpu = CpuTime is null ? null : new CpuClock(countsChildren: true);
        return () => Stopwatch.GetElapsedTime(start) >= Time || cpu?.HasReached(CpuTime) == true;
    }
}
