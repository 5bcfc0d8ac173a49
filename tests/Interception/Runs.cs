using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Runs a scenario, or a program on one machine until it returns.</summary>
internal static class Runs
{
    public static RunResult Of(Func<World, IPlatform, Task> scenario, ulong seed = 1) =>
        new World(new WorldOptions { Seed = seed }).Run(scenario);

    public static RunResult Of(Func<IPlatform, Task> program, ulong seed = 1) => Of(OnMachine(program), seed);

    public static RunResult Passing(Func<World, IPlatform, Task> scenario, ulong seed = 1)
    {
        RunResult result = Of(scenario, seed);
        Assert.True(result.Violation is null, result.Violation?.Message);
        return result;
    }

    public static RunResult Passing(Func<IPlatform, Task> program, ulong seed = 1) => Passing(OnMachine(program), seed);

    public static Violation Failing(Func<IPlatform, Task> program) => Assert.IsType<Violation>(Of(program).Violation);

    public static Func<World, IPlatform, Task> OnMachine(Func<IPlatform, Task> program) =>
        async (world, _) => await world.AddMachine("server", new MachineOptions()).Boot((platform, _) => program(platform)).Exited;
}
