using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Tests.Simulation.Network;

namespace SimGraph.Tests.Causes;

/// <summary>A client repeats a request whose connection fails. The run fails if the store receives a request twice.</summary>
public sealed class RetryScenario : PlannedScenario<RetryPlan>
{
    private const int Orders = 5;

    /// <summary>Setting the rate of half-open connections to zero would move the draws that mean a reset.</summary>
    public static RetryPlan Unreliable { get; } = new()
    {
        Network = new() { ResetPartsPerMillion = 20_000, HalfOpenPartsPerMillion = 1, PartialReadPartsPerMillion = 500_000 },
        Script = [new MachineFault(TimeSpan.FromHours(1), MachineFaultKind.Crash, 0, 0, TimeSpan.Zero)],
    };

    public override string Name => "retries";

    public override string Description => "for tests: retries";

    public override IReadOnlyList<string> RequiredProbes => [];

    public override ScenarioOutcome Run(ScenarioRequest request, RetryPlan plan)
    {
        RunResult result = new World(request.ToWorldOptions()).Run(async (world, _) =>
        {
            IPlatform store = await NetworkRun.BootAsync(world.AddMachine("store", new MachineOptions()));
            IPlatform client = await NetworkRun.BootAsync(world.AddMachine("client", new MachineOptions()));
            await using IListener listener = await store.Network.ListenAsync(new("*", NetworkRun.Port), CancellationToken.None);
            world.Network.FaultOptions = plan.Network;
            List<int> received = [];
            for (int order = 0; order < Orders;)
            {
                await using IConnection near = await client.Network.ConnectAsync(new("store", NetworkRun.Port), CancellationToken.None);
                await using IConnection far = await listener.AcceptAsync(CancellationToken.None);
                if (await TrySendAsync(near, far, $"POST /add/{order} HTTP/1.1\r\nHost: store\r\nContent-Length: 0\r\n\r\n"))
                {
                    received.Add(order);
                    order += await TrySendAsync(far, near, "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n") ? 1 : 0;
                }
            }

            if (received.Count > Orders)
            {
                world.Fail(ViolationClass.Safety, "store.twice", "an order was stored twice");
            }
        });
        return new ScenarioOutcome(result, []);
    }

    protected override RetryPlan Draw(PlanChoices choices, string profile) => Unreliable;

    private static async Task<bool> TrySendAsync(IConnection from, IConnection to, string text)
    {
        byte[] bytes = Encoding.ASCII.GetBytes(text);
        try
        {
            await from.WriteAsync(bytes, CancellationToken.None);
            for (int left = bytes.Length; left > 0;)
            {
                left -= await to.ReadAsync(new byte[left], CancellationToken.None);
            }

            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
