using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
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
        var plan = new HostedPlan { Machines = [$"m={BuiltPrograms.QuotedHosted} misdeclared {how}"], RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime };

        Violation violation = scenario.Run(new ScenarioRequest { Seed = 1 }).Result.Violation!;

        Assert.Equal("hosted.unsupported-call", violation.Name);
        Assert.Contains(call, violation.Message, StringComparison.Ordinal);
        Assert.Contains(reason, violation.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_refused_library_call_works_with_the_suggested_setting()
    {
        const string Setting = "x-simgraph: { native: true }";
        using var folder = new TemporaryFolder();

        Assert.Contains(Setting, Run(string.Empty)?.Message, StringComparison.Ordinal);
        Assert.Null(Run(Setting));

        Violation? Run(string setting)
        {
            string file = Path.Join(folder.Path, "compose.yaml");
            File.WriteAllText(file, $$"""
                services:
                  m: { build: "{{BuiltPrograms.Hosted}}", command: [native], {{setting}} }
                x-simgraph: { workload: m, faults: [] }
                """);
            HostedPlan plan = SystemPlan.Of(HostedSystem.Load(file), new HostedPlan { RunTimeout = RealTime.NoTimeout });
            return new HostedScenario(plan) { Runtime = fixture.Runtime }.Run(new ScenarioRequest { Seed = 1 }).Result.Violation;
        }
    }
}
