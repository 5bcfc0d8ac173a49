using SimGraph.Runtime.Network;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Tests.Shrinking;

/// <summary>Two machines communicate over a faulty network, and the run fails regardless of the faults.</summary>
public sealed class ChattyScenario : PlannedScenario<NightWatchPlan>
{
    private const int Messages = 20;
    private static readonly NetworkAddress Server = new("server", 1);

    public override string Name => "chatty";

    public override string Description => "for tests: two machines talk";

    public override IReadOnlyList<string> RequiredProbes => [];

    public override ScenarioOutcome Run(ScenarioRequest request, NightWatchPlan plan)
    {
        WorldOptions options = request.ToWorldOptions() with { Network = new NetworkOptions { Faults = NetworkFaultOptions.Lite } };
        return new ScenarioOutcome(new World(options).Run((world, _) => TalkAsync(world)), []);
    }

    protected override NightWatchPlan Draw(PlanChoices choices, string profile) => new();

    private static async Task TalkAsync(World world)
    {
        world.AddMachine("server", new MachineOptions()).Boot(async (platform, stop) =>
        {
            await using IListener listener = await platform.Network.ListenAsync(Server, stop);
            await using IConnection connection = await listener.AcceptAsync(stop);
            while (await connection.ReadAsync(new byte[8], stop) > 0)
            {
            }
        });
        await world.AddMachine("client", new MachineOptions()).Boot(async (platform, stop) =>
        {
            await using IConnection connection = await platform.Network.ConnectAsync(Server, stop);
            for (int i = 0; i < Messages; i++)
            {
                await connection.WriteAsync(new byte[8], stop);
            }

            connection.CompleteWrites();
            await connection.ReadAsync(new byte[1], stop);
            world.Fail(ViolationClass.Safety, "chatty.always", "this fails in every run");
        }).Exited;
    }
}
