using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Benchmarks;

/// <summary>Sets a timer in virtual time, fires it and resumes its task.</summary>
public class TimerBenchmarks
{
    private const int Timers = 4096;
    private const int Tasks = 64;

    [Benchmark(OperationsPerInvoke = Timers)]
    public long Delay()
    {
        RunResult result = CompletedRun.Of(async (_, platform) =>
        {
            await using var scope = new TaskScope(platform.Tasks, "timers");
            IEnumerable<int> periods = Enumerable.Range(1, Tasks);
            await Join.AllAsync([.. periods.Select(period => scope.Run("task", _ => SleepAsync(platform.Clock, period)).Completion)]);
        });
        Invariant.Check(result.EventsFired >= Timers, "each timer fires");
        return result.EventsFired;
    }

    // Periods differ, so that new timers are inserted between pending ones.
    private static async Task SleepAsync(TimeProvider clock, int milliseconds)
    {
        for (int i = 0; i < Timers / Tasks; i++)
        {
            await clock.DelayAsync(TimeSpan.FromMilliseconds(milliseconds), CancellationToken.None);
        }
    }
}
