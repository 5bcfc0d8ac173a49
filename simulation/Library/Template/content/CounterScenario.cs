using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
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
        Requests = 1 + choices.Draw("requests", 30),
        PowerLoss = TimeSpan.FromMilliseconds(choices.Draw("power loss", 200)),
    };

    private static async Task PlayAsync(World world, IPlatform harness, CounterPlan plan)
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        Machine client = world.AddMachine("client", new MachineOptions());
        server.Boot((platform, stop) => new CounterServer(platform).RunAsync(stop));
        Task counted = client.Boot((platform, stop) => CountAsync(world, platform, plan.Requests, stop)).Exited;

        await harness.Clock.DelayAsync(plan.PowerLoss, CancellationToken.None);
        world.CountFault("power-loss");
        server.PowerLoss();
        server.Restart();
        harness.Probes.Sometimes(!counted.IsCompleted, "counter.power-loss");

        await counted;
        await server.StopAsync(TimeSpan.FromSeconds(10));
    }

    private static async Task CountAsync(World world, IPlatform platform, int requests, CancellationToken stop)
    {
        byte[] number = new byte[1];
        byte last = 0;
        for (int i = 0; i < requests; i++)
        {
            try
            {
                // A server without power sends no reset, so the client needs a timeout.
                using var deadline = Deadline.After(platform.Clock, TimeSpan.FromSeconds(1), stop);
                await using IConnection server = await platform.Network.ConnectAsync(new("server", CounterServer.Port), deadline.Token);
                if (await server.ReadAsync(number, deadline.Token) == 1)
                {
                    if (number[0] <= last)
                    {
                        world.Fail(ViolationClass.Safety, "counter.repeated", $"the server sent {number[0]} after {last}");
                    }

                    last = number[0];
                }
            }
            catch (Exception failure) when (failure is IOException or OperationCanceledException)
            {
                // The client retries with its next request.
            }

            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(10), stop);
        }
    }
}
