using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Phases;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Simulation;

public sealed class ProgressGoalTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void A_stall_that_the_end_of_a_short_fault_would_hide_is_a_violation()
    {
        Violation? violation = Run(NeedsAll, Fault(Crash, machine: 2, at: 1, seconds: 8), Fault(Pause, machine: 0, at: 15, seconds: 1))
            .Violation;

        Assert.Equal((ViolationClass.Liveness, "test.no-progress"), (violation?.Class, violation?.Name));
        Assert.EndsWith("the client is stuck; the only faults: c is off", violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stall_at_the_end_of_the_faults_is_not_healed() =>
        Assert.Equal("test.no-progress", Run(NeedsAll, Fault(Pause, machine: 2, at: 19, seconds: 8)).Violation?.Name);

    [Fact]
    public void A_slow_recovery_delays_the_other_faults_and_passes()
    {
        RunResult result = Run(
            static (now, _) => now < Second || now > Second * 14,
            Fault(Crash, machine: 2, at: 1, seconds: 8), Fault(Pause, machine: 0, at: 10, seconds: 1));

        Assert.Null(result.Violation);
        Assert.Equal(1, result.Counters["faults.held"]);
        Assert.InRange(result.Counters["faults.held-milliseconds"], 7_000, 9_000);
        Assert.Equal(["crash", "pause"], result.Faults.Keys);
    }

    [Fact]
    public void Without_a_majority_no_progress_is_required()
    {
        RunResult result = Run(NeedsAll, Fault(Crash, machine: 1, at: 1, seconds: 30), Fault(CutOff, machine: 2, at: 1, seconds: 30));

        Assert.Null(result.Violation);
        Assert.DoesNotContain("faults.held", result.Counters.Keys);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("ab ac", true)]
    [InlineData("ab ac bc", false)]
    [InlineData("ab ac b>c", false)]
    [InlineData("xa", false)]
    [InlineData("xa ab ac", true)]
    public void A_majority_is_connected_in_both_directions_and_the_client_reaches_every_possible_leader(string cuts, bool expected)
    {
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run((world, _) =>
        {
            Dictionary<char, Machine> machines = "abcx".ToDictionary(static name => name, name => world.AddMachine($"{name}", new()));
            Array.ForEach([.. world.Machines], static machine => machine.Boot(static (_, stop) => Worlds.UntilStoppedAsync(stop)));
            foreach (string cut in cuts.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                world.Network.Partition(
                    machines[cut[0]], machines[cut[^1]], cut.Length == 2 ? PartitionDirection.Both : PartitionDirection.FirstToSecond);
            }

            Assert.Equal(expected, Health.HasMajority(machines['x'], [machines['a'], machines['b'], machines['c']]));
            return Task.CompletedTask;
        });

        Assert.Null(result.Violation);
    }

    private static bool NeedsAll(TimeSpan now, IReadOnlyList<Machine> servers) => servers.All(Health.IsHealthy);

    private static MachineFault Fault(MachineFaultKind kind, int machine, int at, int seconds) =>
        new(Second * at, kind, machine, 0, Second * seconds);

    private static RunResult Run(Func<TimeSpan, IReadOnlyList<Machine>, bool> serves, params MachineFault[] script) =>
        new World(new WorldOptions { Seed = 1 }).Run((world, harness) => new Service(world, harness, serves, script).RunAsync());

    /// <summary>A client that asks three servers ten times a second, for 20 seconds of faults.</summary>
    private sealed class Service(World world, IPlatform harness, Func<TimeSpan, IReadOnlyList<Machine>, bool> serves, MachineFault[] script)
        : PhasedRun(world, harness, new PhaseTimes(Second * 20, Second * 60, Second))
    {
        private long _answers;

        public override IReadOnlyList<Machine> Machines { get; } =
            [.. ((string[])["a", "b", "c", "client"]).Select(name => world.AddMachine(name, new()))];

        private Machine Client => Machines[^1];

        private Machine[] Servers => [.. Machines.Take(3)];

        public override void Boot(Machine machine) => machine.Boot(async (platform, stop) =>
        {
            while (await platform.Clock.TryDelayAsync(Second / 10, stop))
            {
                _answers += machine == Client && serves(World.Now, Servers) ? 1 : 0;
            }
        });

        protected override void Start(TaskScope faults)
        {
            BootAll();
            new MachineFaults(World, Harness, script, Second, this, faults).Start();
            RequireProgress(new ProgressGoal(
                "test.no-progress", "the client is stuck", () => _answers, () => Health.HasMajority(Client, Servers)));
        }

        protected override Task RecoverAsync() => ProgressAsync(() => [_answers], "test.not-healed");
    }
}
