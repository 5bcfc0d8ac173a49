using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;

namespace SimulatedTests1;

public class ProgramTests
{
    // Add its arguments here, and its settings as Variables. A web server listens on port 80, unless it chooses another.
    private static BuiltProgram Service => new("PROGRAM_NAME");

    // To stop the program during requests, pass one: new() { Client = (_, token) => new HttpClient().GetAsync("http://server/", token) }
    [Fact]
    public void No_task_outlives_Stop() => StopTest.Run(Service, new() { Plans = 50 });

    [Fact]
    public void The_program_starts_again_after_faults() => SimulationTest.Run(async (world, harness) =>
    {
        Machine server = world.AddMachine("server", new());
        server.Boot(Service);

        // Boot a client on another machine here, and assert at the end what it must have got.
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), server);
        await Task.Delay(TimeSpan.FromSeconds(5));
        Assert.True(server.IsOn);
        await server.StopAsync(TimeSpan.FromSeconds(60));
    });
}
