using BenchmarkDotNet.Attributes;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;

namespace SimGraph.Benchmarks;

/// <summary>A random choice of the simulator. Every nondeterministic decision in a run makes such a choice.</summary>
public class ChoiceBenchmarks
{
    private const int Choices = 16_384;
    private const uint Bound = 1000;

    [Benchmark(OperationsPerInvoke = Choices)]
    public long Choose()
    {
        long sum = 0;
        CompletedRun.Of((world, _) =>
        {
            ChoiceSite site = world.Site("benchmark");
            for (int i = 0; i < Choices; i++)
            {
                sum += world.Choose(site, world.Harness, Bound);
            }

            return Task.CompletedTask;
        });

        const double Mean = (Bound - 1) / 2.0;
        Invariant.Check(Math.Abs(((double)sum / Choices) - Mean) < Mean / 10, "choices are uniform");
        return sum;
    }
}
