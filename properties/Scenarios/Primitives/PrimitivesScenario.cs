// Tests the primitives that every component is built on against models that predict every call: scopes, mailboxes, signals, locks, joins
// and linked tokens. No component relies on all of their guarantees (a stop that times out, a request cancelled just as it is granted), so
// a bug in them could pass every other scenario.

using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Primitives;

/// <summary>Uses the runtime's primitives at random and compares them with models.</summary>
public sealed class PrimitivesScenario : IScenario
{
    public string Name => "primitives";

    public string Description =>
        "Task scopes, mailboxes, signals and locks, used at random and compared with models of them: no network, no disk, no crash.";

    public IReadOnlyList<string> RequiredProbes { get; } =
        [ScopeWorkload.LateProbe, MailboxWorkload.WithdrawnProbe, LockWorkload.LateProbe, SignalWorkload.RememberedProbe];

    public ScenarioOutcome Run(ScenarioRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        Profiles.Check(request.Profile);
        var world = new World(request.ToWorldOptions() with { VirtualTimeMax = TimeSpan.FromHours(1) });
        ChoiceSite plan = world.Site("primitives.plan");
        int rounds = 1 + (int)world.Choose(plan, world.Harness, 4);
        bool paused = request.Profile != Profiles.Performance && world.Choose(plan, world.Harness, 3) == 2;
        RunResult result = world.Run(async (_, harness) =>
        {
            Machine machine = world.AddMachine("user", new MachineOptions());
            Incarnation process = machine.Boot((platform, _) => UseAsync(world, machine, platform, rounds, paused));
            ChoiceSite when = world.Site("primitives.pause");
            while (paused && machine.IsOn)
            {
                await harness.Clock.DelayAsync(
                    TimeSpan.FromMilliseconds(1 + world.Choose(when, world.Harness, 10)), CancellationToken.None);
                world.CountFault("machine.pause");
                machine.Pause();
                await harness.Clock.DelayAsync(
                    TimeSpan.FromMilliseconds(1 + world.Choose(when, world.Harness, 10)), CancellationToken.None);
                machine.Resume();
            }

            await process.Exited;
        });
        return new ScenarioOutcome(
            result,
            [
                new KeyValuePair<string, string>("rounds", rounds.ToString(CultureInfo.InvariantCulture)),
                new KeyValuePair<string, string>("paused", paused ? "yes" : "no"),
            ]);
    }

    private static async Task UseAsync(World world, Machine machine, IPlatform platform, int rounds, bool paused)
    {
        // After a pause, a timeout and the event that should have preceded it become ready at the same time. Only the scope model allows
        // either order.
        PrimitiveWorkload[] workloads = paused ? [new ScopeWorkload(world, machine, platform, isPunctual: false)] :
        [
            new ScopeWorkload(world, machine, platform, isPunctual: true),
            new MailboxWorkload(world, machine, platform),
            new SignalWorkload(world, machine, platform),
            new LockWorkload(world, machine, platform),
            new EndSignalWorkload(world, machine, platform),
            new JoinWorkload(world, machine, platform),
            new LinkWorkload(world, machine, platform),
        ];
        for (int round = 0; round < rounds; round++)
        {
            foreach (PrimitiveWorkload workload in workloads)
            {
                await workload.RunAsync();
                world.Count("primitives.trials");
            }
        }
    }
}
