using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using StopTable;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class StopTableTests
{
    [Theory, MemberData(nameof(StopCase.Names), MemberType = typeof(StopCase))]
    public void A_stop_property_has_the_verdict_of_the_table(string row) => StopCase.Named(row).Check((allows, accepted) => VerdictOnly.Run(
        plans: 10,
        () => StopTest.Run(_ => StopCase.Named(row).Create(), new()
        {
            Start = StopCase.StartAsync,
            Stop = StopCase.StopAsync,
            RunTime = StopCase.RunTime,
            AllowsCancelledLoops = allows,
            Accept = accepted,
        })));

    [Theory, MemberData(nameof(StopCase.Names), MemberType = typeof(StopCase))]
    public void A_scenario_has_the_verdict_of_the_table(string row) => StopCase.Named(row).Check((allows, accepted) => SimulationTest.Run(
        async (world, _) =>
        {
            world.Accept(accepted);
            Machine machine = world.AddMachine("server", new MachineOptions { AllowsCancelledLoops = allows });
            await machine.Boot((_, _) => StopCase.Named(row).RunAsync()).Exited;
        },
        options: new() { Seeds = 5, RepeatsInNewProcess = false }));

    // StopCheckTests of tests/Integration compares that file with the findings of the command.
    [Fact]
    public void The_command_has_the_verdicts_of_the_table() => Assert.Equal(
        StopCase.All.Where(static row => row.Verdict != StopVerdict.Sound).Select(static row => row.Name).Except(StopCase.MissedByCommand)
            .Select(static row => $"StopTests.Table.{row}").Order(StringComparer.Ordinal),
        File.ReadLines(Path.Join(AppContext.BaseDirectory, "expected.txt")).Select(static line => line.Split(':')[0])
            .Where(static test => test.StartsWith("StopTests.Table.", StringComparison.Ordinal)));
}
