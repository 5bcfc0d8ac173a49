using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Rules.Calls;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;

namespace SimGraph.Tests.Documentation;

/// <summary>The table of <see cref="MachineFaultKind"/> in the fault model. The effect of a kind is its summary.</summary>
internal static class FaultTable
{
    private enum Topic
    {
        Machine,
        Network,
        Call,
        Disk,
    }

    public static IEnumerable<string> Lines()
    {
        IEnumerable<string> rows =
            Enum.GetValues<MachineFaultKind>().OrderBy(TopicOf).ThenBy(static kind => $"{kind}", StringComparer.Ordinal).Select(RowOf);

        return GeneratedRegion.WithLinks(
            ["| library | Compose | by default | effect |", "|---|---|---|---|", .. rows],
            ("Some tasks", "#starved-tasks"),
            ("rolling upgrade", "compose-reference.md#rolling-upgrades"),
            ("loses unflushed writes", "#crash-and-power-loss"),
            ("one call", "#faults-of-calls"));
    }

    private static Topic TopicOf(MachineFaultKind kind) => kind switch
    {
        _ when FaultKinds.IsOfCall(kind) => Topic.Call,
        _ when FaultKinds.IsOfNetwork(kind) => Topic.Network,
        _ when FaultKinds.IsOfDisk(kind) || $"{kind}".Contains("Disk", StringComparison.Ordinal) => Topic.Disk,
        _ => Topic.Machine,
    };

    private static string RowOf(MachineFaultKind kind)
    {
        string library = IsRefusedInScenario(kind) ? $"`{kind}` †" : $"`{kind}`";
        string compose = FaultKinds.IsSupported(kind) ? $"`{FaultKinds.NameOf(kind)}` | {DefaultOf(kind)} |" : "| |";
        return $"| {library} | {compose} {SourceSummary.OfMember(kind, "simulation/Library/Core/Faults")} |";
    }

    private static string DefaultOf(MachineFaultKind kind) => kind switch
    {
        _ when FaultKinds.IsOfCall(kind) => CallFault.Of(kind).IsTriedByDefault ? "in sweeps" : "no",
        _ when FaultKinds.IsOptIn(kind) => "no",
        _ when FaultKinds.IsDiskError(kind) => "with `restart`",
        _ => "yes",
    };

    /// <summary>Plays the fault, because the library has no list of the kinds that it refuses.</summary>
    private static bool IsRefusedInScenario(MachineFaultKind kind)
    {
        TimeSpan second = TimeSpan.FromSeconds(1);
        RunResult result = Worlds.Run(seed: 1, async (world, harness) =>
        {
            var machines = new IdleMachine(world.AddMachine("m", new MachineOptions()));
            machines.Boot(machines.Machines[0]);
            await using var scope = new TaskScope(harness.Tasks, "faults");
            var fault = new MachineFault(At: second, kind, Machine: 0, Other: 0, Duration: second);
            new MachineFaults(world, harness, [fault], stopLimit: second, machines, scope).Start();
            await harness.Clock.DelayAsync(3 * second, CancellationToken.None);
        });

        return result.Violation?.Message.Contains($"cannot inject the fault {kind}", StringComparison.Ordinal) is true;
    }

    private sealed class IdleMachine(Machine only) : IFaultyMachines
    {
        public IReadOnlyList<Machine> Machines { get; } = [only];

        public bool MayLoseDisk(Machine machine) => true;

        public void Boot(Machine machine) => machine.Boot(static (_, stop) => Worlds.UntilStoppedAsync(stop));
    }
}
