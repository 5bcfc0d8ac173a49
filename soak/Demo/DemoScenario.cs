using LockService;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;
using static System.FormattableString;

namespace SimGraph.Soak.Demo;

/// <summary>
/// Two clients increment a counter on the server of the sample LockService, and are paused at random. No value may be confirmed twice.
/// Unlike the sample's own scenario, this one has a plan, so that its failures can be shrunk.
/// </summary>
/// <param name="fencing">Whether the planted bug is repaired.</param>
internal sealed class DemoScenario(bool fencing) : WorldScenario<LockPlan>, IProtocolSource
{
    private const int IncrementsPerRun = 20;
    private const int PausesPerRun = 2;
    private const int Rounds = 60;
    private const int PauseRoundsMax = 8;
    private const string RefusedProbe = "lock.taken";

    private static readonly string[] Clients = ["alice", "bob"];
    private static readonly TimeSpan RoundTime = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan WorkTime = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(10);

    public static DemoScenario Buggy { get; } = new(fencing: false);

    public static DemoScenario Repaired { get; } = new(fencing: true);

    /// <summary>Commands find these by name. They are not in the catalog, where the planted bug would fail every campaign.</summary>
    public static IReadOnlyList<IScenario> All { get; } = [Buggy, Repaired];

    public override string Name => fencing ? "demo-repaired" : "demo";

    public override string Description => "two clients increment a counter under a lock";

    public override IReadOnlyList<string> RequiredProbes => [RefusedProbe];

    public IReadOnlyList<IProtocol> Protocols { get; } = [new LockProtocol()];

    protected override LockPlan Draw(PlanChoices choices, string profile)
    {
        int Client() => choices.Draw("client", Clients.Length);
        int Round() => choices.Draw("round", Rounds);
        return new LockPlan(
            [.. Enumerable.Range(0, IncrementsPerRun).Select(_ => new LockPlan.Increment(Client(), Round()))],
            [
                .. Enumerable.Range(0, profile == Profiles.Performance ? 0 : PausesPerRun)
                    .Select(_ => new LockPlan.Pause(Client(), Round(), 1 + choices.Draw("pause", PauseRoundsMax))),
            ]);
    }

    // Without slow messages, only a pause can let a lock expire, which keeps the explanation of the bug true for every seed.
    protected override WorldOptions Configure(WorldOptions options, LockPlan plan) =>
        options with { Network = new NetworkOptions { LatencyTailPartsPerMillion = 0 } };

    protected override async Task PlayAsync(World world, IPlatform harness, LockPlan plan)
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot((platform, stop) => new LockServer(platform, fencing).RunAsync(stop));
        var confirmed = new Dictionary<byte, string>();
        Machine[] clients = [.. Clients.Select(name => world.AddMachine(name, new MachineOptions()))];
        Task[] work =
        [
            .. clients.Select((client, index) => client.Boot(async (platform, stop) =>
            {
                foreach (int round in plan.Increments.Where(one => one.Client == index).Select(static one => one.Round).Order())
                {
                    await platform.Clock.DelayAsync(TimeUntil(round * RoundTime, world), stop);
                    Check(client, await IncrementAsync(platform, stop), confirmed);
                }
            }).Exited),
        ];
        foreach (LockPlan.Pause pause in plan.Pauses.OrderBy(static pause => pause.Round))
        {
            await harness.Clock.DelayAsync(TimeUntil((pause.Round * RoundTime) + (WorkTime / 2), world), CancellationToken.None);
            await PauseAsync(clients[pause.Client], harness.Clock, pause.Length * RoundTime);
        }

        await Join.AllAsync(work);
        await server.StopAsync(StopLimit);
    }

    private static TimeSpan TimeUntil(TimeSpan at, World world) => at > world.Now ? at - world.Now : TimeSpan.Zero;

    private static async Task PauseAsync(Machine client, TimeProvider clock, TimeSpan duration)
    {
        if (client.IsOn)
        {
            client.Pause();
            await clock.DelayAsync(duration, CancellationToken.None);
            client.Resume();
        }
    }

    /// <summary>Returns the value that the server has confirmed; null if it has refused the lock or the write.</summary>
    private static async Task<byte?> IncrementAsync(IPlatform platform, CancellationToken stop)
    {
        await using IConnection server = await platform.Network.ConnectAsync(LockServer.Address, stop);
        byte[] value = new byte[1];
        bool isGranted = await server.ReadAsync(value, stop) == 1;
        platform.Probes.Sometimes(!isGranted, RefusedProbe);
        if (!isGranted)
        {
            return null;
        }

        await platform.Clock.DelayAsync(WorkTime, stop);
        value[0]++;
        await server.WriteAsync(value, stop);
        return await server.ReadAsync(value, stop) == 1 ? value[0] : null;
    }

    private static void Check(Machine client, byte? result, Dictionary<byte, string> confirmed)
    {
        if (result is not { } value)
        {
            return;
        }

        client.World.Trace.Emit(TraceKind.Client, client, value, 0, Invariant($"has incremented the counter to {value}"));
        if (!confirmed.TryAdd(value, client.Name))
        {
            client.World.Fail(
                ViolationClass.Safety, "lock.lost-increment",
                Invariant($"{confirmed[value]} and {client.Name} both incremented the counter from {value - 1} to {value}"));
        }
    }
}
