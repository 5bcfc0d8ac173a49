using SimGraph.Runtime;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>Runs the negative controls, which show that a scenario can find a defect.</summary>
internal static class Planted
{
    /// <summary>Returns the report of the failure.</summary>
    internal static string Find(Func<IPlatform, Task> scenario, CoyoteTestOptions options) =>
        Assert.Throws<SimulationFailedException>(() => CoyoteTest.Run(scenario, options with { Name = $"planted {options.Name}" })).Message;
}
