using System.Net.Sockets;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimulatedTests1;

/// <summary>A client requests numbers while the server loses power. It must never receive a number twice.</summary>
public sealed class CounterScenario : PlannedScenario<CounterPlan>
{
    public override string Name => "counter";

    public override string Description => "a server that counts loses power";

    /// <summary>The test is inconclusive unless some run has a power loss while the client is still requesting numbers.</summary>
    public override IReadOnlyList<string> RequiredProbes => ["counter.power-loss"];

    public override ScenarioOutcome Run(ScenarioRequest request, CounterPlan plan) =>
        new(new World(request.ToWorldOptions()).Run((world, harness) => PlayAsync(world, harness, plan)), []);

    /// <summary>Every choice of a run comes from its seed, so the seed repeats the run.</summary>
    protected override CounterPlan Draw(PlanChoices choices, string profile) => new()
    {
        Requests = 1 + choices.Draw("requests", 10),
        PowerLoss = TimeSpan.FromMilliseconds(choices.Draw("power loss", 100)),
    };

    private static async Task PlayAsync(World world, IPlatform harness, CounterPlan plan)
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        Machine client = world.AddMachine("client", new MachineOptions());
        server.Boot((_, stop) => new CounterServer().RunAsync(stop));
        Task counted = client.Boot((_, stop) => CountAsync(world, plan.Requests, stop)).Exited;

        await Task.Delay(plan.PowerLoss);
        world.CountFault("power-loss");
        server.PowerLoss();
        server.Restart();
        harness.Probes.Sometimes(!counted.IsCompleted, "counter.power-loss");

        await counted;
        await server.StopAsync(TimeSpan.FromSeconds(10));
    }

    private static async Task CountAsync(World world, int requests, CancellationToken stop)
    {
        int last = 0;
        for (int i = 0; i < requests; i++)
        {
            try
            {
                int number = await CounterClient.RequestAsync(stop);
                if (number <= last)
                {
                    world.Fail(ViolationClass.Safety, "counter.repeated", $"the server sent {number} after {last}");
                }

                last = number;
            }
            catch (Exception failure) when (failure is IOException or SocketException or OperationCanceledException)
            {
                // The client retries with its next request.
            }

            await Task.Delay(10, stop);
        }
    }
}
