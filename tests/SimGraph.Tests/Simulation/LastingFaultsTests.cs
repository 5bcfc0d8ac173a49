using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Simulation;

public sealed class LastingFaultsTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void A_system_that_needs_the_faulty_machine_fails_and_the_report_names_the_faults()
    {
        Violation? violation = Run(new LastingFaults { Kinds = [Pause] }, needed: 3).Violation;

        Assert.Equal("test.no-progress", violation?.Name);
        Assert.Contains("only these faults continue: Pause of c", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_faults_follow_each_other_until_the_check_ends_and_are_then_healed()
    {
        RunResult result = Run(new LastingFaults { Kinds = [Crash, Pause], Duration = Second * 2 }, needed: 2);

        Assert.Null(result.Violation);
        Assert.Equal((2L, 1L), (result.Faults["crash"], result.Faults["pause"]));
    }

    [Fact]
    public void Without_faults_only_the_check_runs()
    {
        RunResult result = Run(new LastingFaults(), needed: 3);

        Assert.Null(result.Violation);
        Assert.Empty(result.Faults);
    }

    private static RunResult Run(LastingFaults faults, int needed) =>
        new World(new WorldOptions { Seed = 1 }).Run((world, harness) => new Counters(world, harness, faults, needed).RunAsync());

    /// <summary>Three machines count the seconds. The first <paramref name="needed"/> of them must count during the faults.</summary>
    private sealed class Counters(World world, IPlatform harness, LastingFaults lasting, int needed)
        : PhasedRun(world, harness, new PhaseTimes(Second / 2, Second * 20, Second))
    {
        private readonly Dictionary<string, long> _counts = new() { ["a"] = 0, ["b"] = 0, ["c"] = 0 };

        public override IReadOnlyList<Machine> Machines { get; } =
            [world.AddMachine("a", new()), world.AddMachine("b", new()), world.AddMachine("c", new())];

        public override void Boot(Machine machine) => machine.Boot(async (platform, stop) =>
        {
            while (await platform.Clock.TryDelayAsync(Second, stop))
            {
                _counts[machine.Name]++;
            }
        });

        protected override void Start(TaskScope faults) => BootAll();

        protected override async Task RecoverAsync()
        {
            await DespiteAsync(lasting, [Machines[2]], () => UntilAsync(
                () => Machines.Take(needed).All(machine => _counts[machine.Name] >= 5), "test.no-progress", static () => "one is stuck"));
            await ProgressAsync(() => Machines.Select(machine => _counts[machine.Name]), "test.not-healed");
        }
    }
}
