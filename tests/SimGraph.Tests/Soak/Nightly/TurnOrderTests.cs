using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class TurnOrderTests
{
    [Fact]
    public void Scenarios_get_CPU_time_by_their_weights_however_many_runs_and_cores_they_use()
    {
        Subject large = new("large", Profiles.Swarm, Variant.Run), small = new("small", Profiles.Swarm, Variant.Run);
        var order = new TurnOrder([large, small], new Dictionary<string, int> { ["large"] = 3, ["small"] = 1 });
        var used = new Dictionary<Subject, double> { [large] = 0, [small] = 0 };
        for (int turn = 0; turn < 1000; turn++)
        {
            Subject next = order.Next();
            (long runs, int cores) = next == large ? (10_000, 4) : (1, 1);
            TurnResult result = TurnResult.Empty with { Runs = runs, CpuTime = TimeSpan.FromSeconds(cores) };
            order.Add(next, result, TimeSpan.FromSeconds(1), hasNewFailure: false);
            used[next] += cores;
        }

        Assert.Equal(3, used[large] / used[small], tolerance: 0.05);
    }
}
