using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Runs a program on one machine until it returns.</summary>
internal static class Runs
{
    public static RunResult Of(Func<IPlatform, Task> program, ulong seed = 1) => new World(new WorldOptions { Seed = seed })
        .Run(async (world, _) => await world.AddMachine("server", new MachineOptions()).Boot((platform, _) => program(platform)).Exited);

    public static RunResult Passing(Func<IPlatform, Task> program, ulong seed = 1)
    {
        RunResult result = Of(program, seed);
        Assert.True(result.Violation is null, result.Violation?.Message);
        return result;
    }

    public static Violation Failing(Func<IPlatform, Task> program) => Assert.IsType<Violation>(Of(program).Violation);
}
