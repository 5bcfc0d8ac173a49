using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Random machine faults, for scenarios without their own plan.</summary>
public static class RandomFaults
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// For the given time, the machines repeatedly crash, lose power, stop, pause, are cut off or get their messages late, and
    /// restart from their disks. Faults strike at random moments, and at events such as a flush. Then everything heals: the network has no
    /// more faults, and all the machines are running. If the scenario is a function, a failure is shrunk to the faults that it needs.
    /// </summary>
    /// <param name="world">The run's world.</param>
    /// <param name="harness">The scenario's own platform.</param>
    /// <param name="duration">How long faults are injected, in virtual time.</param>
    /// <param name="machines">The machines, which must already be booted.</param>
    public static async Task RunAsync(World world, IPlatform harness, TimeSpan duration, params IReadOnlyList<Machine> machines)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(harness);
        ArgumentNullException.ThrowIfNull(machines);
        RandomFaultSource source = world.Options.RandomFaults ?? new(Profiles.Swarm, given: null);
        RandomFaultPlan plan = source.Take(world, duration, machines.Count);
        await using (var faults = new TaskScope(harness.Tasks, "faults"))
        {
            new MachineFaults(world, harness, plan.Faults, StopTimeout, new Restarted(machines), faults)
            {
                Triggers = plan.Triggers,
                SweptKinds = RandomMachineFaults.Kinds,
                Adjust = fault => fault is { Kind: MachineFaultKind.Clog, Duration: { } time }
                    ? fault with { Others = world.Machines, Amount = Math.Max(1, (int)time.TotalMilliseconds) } : fault,
            }.Start();
            await harness.Clock.DelayAsync(duration, CancellationToken.None);
        }

        world.HealAll();
        foreach (Machine machine in machines)
        {
            if (!machine.IsOn)
            {
                machine.Restart();
            }
        }
    }

    private sealed record Restarted(IReadOnlyList<Machine> Machines) : IFaultyMachines
    {
        public bool MayLoseDisk(Machine machine) => false;

        public void Boot(Machine machine) => machine.Restart();
    }
}
