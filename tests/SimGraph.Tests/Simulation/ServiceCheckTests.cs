using SimGraph.Checks;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Simulation;

/// <summary>The package SimGraph.Checks also works in a run without interception.</summary>
public sealed class ServiceCheckTests
{
    [Fact]
    public void A_false_check_fails_the_run_although_a_test_has_called_it_before()
    {
        Check.Always(false, "outside");

        RunResult result = new World(new()).Run(static (world, _) => world.AddMachine("server", new()).Boot(static async (_, _) =>
        {
            await Task.Yield();
            Check.Sometimes(false, "retried");
            Check.Always(false, "charged-once", $"order {7}");
        }).Exited);

        Assert.Equal(("charged-once", 0), (result.Violation?.Name, result.Probes["retried"].Hits));
        Assert.Contains("does not hold on server: order 7", result.Violation!.Message, StringComparison.Ordinal);
    }
}
