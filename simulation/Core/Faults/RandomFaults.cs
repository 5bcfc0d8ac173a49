using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Faults of machines that the run chooses, for scenarios without a plan of their own.</summary>
public static class RandomFaults
{
    /// <summary>
    /// For a while, the machines crash, lose their power, are told to stop, hang or are cut off, each at any moment and again and again,
    /// and come back on what their disks have kept. Then everything heals: the network has no more faults, and all of the machines run.
    /// </summary>
    /// <param name="world">The run's.</param>
    /// <param name="harness">The platform that the scenario got with the world.</param>
    /// <param name="duration">In virtual time.</param>
    /// <param name="machines">They have been booted.</param>
    public static async Task RunAsync(World world, IPlatform harness, TimeSpan duration, params IReadOnlyList<Machine> machines)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(harness);
        ArgumentNullException.ThrowIfNull(machines);
        await using (var faults = new TaskScope(harness.Tasks, "faults"))
        {
            foreach (Machine machine in machines)
            {
                faults.Run(machine.Name, new RandomMachineFaults(machine, harness.Clock, "machine").RunAsync);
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
