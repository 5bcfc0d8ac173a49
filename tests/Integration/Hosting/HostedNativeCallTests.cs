using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What <see cref="OracleTests"/> cannot compare with the real runtime.</summary>
public sealed class HostedNativeCallTests(PatchingFixture fixture)
{
    [Theory]
    [InlineData("too-few", "libc!read", "that the program declares")]
    [InlineData("narrow-pointer", "libc!open", "that the program declares")]
    [InlineData("floating-point", "libc!close", "that the program declares")]
    [InlineData("console", "libc!ftruncate", "for this kind of descriptor")]
    public void A_call_that_cannot_be_simulated_is_refused_by_name(string how, string call, string reason)
    {
        var plan = new HostedPlan { Machines = [$"m={BuiltPrograms.Hosted} misdeclared {how}"], RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime };

        Violation violation = scenario.Run(new ScenarioRequest { Seed = 1 }).Result.Violation!;

        Assert.Equal("hosted.unsupported-call", violation.Name);
        Assert.Contains(call, violation.Message, StringComparison.Ordinal);
        Assert.Contains(reason, violation.Message, StringComparison.Ordinal);
    }
}
