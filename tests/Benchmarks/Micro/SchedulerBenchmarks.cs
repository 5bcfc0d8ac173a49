using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Benchmarks;

/// <summary>A step of the scheduler: one continuation between two awaits.</summary>
public class SchedulerBenchmarks
{
    private const int Steps = 16_384;

    /// <summary>The number of live tasks from which the scheduler chooses at each step.</summary>
    [Params(1, 64)]
    public int Tasks { get; set; }

    [Benchmark(OperationsPerInvoke = Steps)]
    public long Step()
    {
        RunResult result = CompletedRun.Of(async (_, platform) =>
        {
            await using var scope = new TaskScope(platform.Tasks, "steps");
            await Join.AllAsync([.. Enumerable.Range(0, Tasks).Select(_ => scope.Run("task", _ => YieldAsync(Steps / Tasks)).Completion)]);
        });
        Invariant.Check(result.Steps >= Steps, "each yield is a step");
        return result.Steps;
    }

    private static async Task YieldAsync(int steps)
    {
        for (int i = 0; i < steps; i++)
        {
            await Task.Yield();
        }
    }
}
