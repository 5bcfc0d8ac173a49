using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using Xunit;
using static SimGraph.Tests.Simulation.SweepScenario;

namespace SimGraph.Tests.Simulation;

public sealed class TriggeredFaultTests
{
    private static readonly TriggeredFault<MachineFaultKind> Crash =
        new(TimeSpan.Zero, "counted", Skip: 2, Machine: 2, MachineFaultKind.Crash, Argument: 0, TimeSpan.FromHours(1));

    [Fact]
    public void A_fault_hits_the_named_machine_before_its_next_step_on_every_schedule()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            Assert.Equal([10, 3], CountsUnder(Crash, seed));
        }
    }

    [Fact]
    public void A_fault_without_a_named_machine_hits_the_machine_that_raised_the_event() =>
        Assert.Equal([1, 10], CountsUnder(Crash with { Machine = 0, Skip = 0 }).Order());

    [Fact]
    public void An_event_log_entry_triggers_a_fault() => Assert.Equal([10, 0], CountsUnder(Crash with { Event = "file", Skip = 0 }));

    [Fact]
    public void Earlier_events_do_not_count_and_a_fault_that_still_waits_ends_with_the_run() =>
        Assert.Equal([10, 10], CountsUnder(Crash with { From = TimeSpan.FromSeconds(2) }));

    [Fact]
    public void A_recorded_plan_keeps_its_triggers() => Assert.Equal(
        [Crash], ((SweptPlan)PlanText.Read(PlanText.Write(new SweptPlan { Triggers = [Crash] }), typeof(SweptPlan))).Triggers);

    private static int[] CountsUnder(TriggeredFault<MachineFaultKind> fault, ulong seed = 1)
    {
        CountingRun? run = null;
        RunResult result = new World(new WorldOptions { Seed = seed })
            .Run((world, harness) => (run = new CountingRun(world, harness, new SweptPlan { Triggers = [fault] })).RunAsync());
        Assert.Null(result.Violation);
        return run!.Counts;
    }

    private sealed class CountingRun(World world, IPlatform harness, IScriptedPlan plan) : ScriptedRun(world, harness, plan)
    {
        private Counter[] _counters = [];

        public int[] Counts { get; private set; } = [];

        protected override void Start(TaskScope faults)
        {
            var options = new MachineOptions();
            _counters = [Add(new Counter(World.AddMachine("a", options))), Add(new Counter(World.AddMachine("b", options)))];
            base.Start(faults);
        }

        protected override Task RecoverAsync()
        {
            Counts = [.. _counters.Select(static counter => counter.Count)];
            return Task.CompletedTask;
        }
    }

    private sealed class Counter(Machine machine) : IMachineProgram
    {
        public Machine Machine => machine;

        public int Count { get; private set; }

        public void Boot() => machine.Boot(async (platform, stop) =>
        {
            await platform.Clock.DelayAsync(TimeSpan.FromSeconds(1), stop);
            await platform.Disk.CreateDirectoryAsync("data", stop);
            while (Count < 10)
            {
                await Task.Yield();
                Count++;
                platform.Probes.Reachable("counted");
            }
        });
    }
}
