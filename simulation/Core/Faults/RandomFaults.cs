using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Random machine faults, for scenarios without their own plan.</summary>
public static class RandomFaults
{
    /// <summary>
    /// For the given time, the machines repeatedly crash, lose power, stop, pause or are cut off at random moments, and restart from their
    /// disks. Then everything heals: the network has no more faults, and all the machines are running.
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
        await using (var faults = new TaskScope(harness.Tasks, "faults"))
        {
            foreach (Machine machine in machines)
            {
                faults.Run(machine.Name, new RandomMachineFaults(machine, harness.Clock).RunAsync);
            }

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
}
