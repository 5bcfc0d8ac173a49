using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Random machine faults, for scenarios without their own plan.</summary>
public static class RandomFaults
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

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
        var player = new MachineFaultPlayer(world, harness.Clock, () => machines, StopTimeout, static ended => ended.Restart());
        await using (var faults = new TaskScope(harness.Tasks, "faults"))
        {
            foreach (Machine machine in machines)
            {
                var random = new RandomMachineFaults(machine, "machine.fault");
                var trigger = new FaultTrigger([machine]) { NextPause = () => random.DrawTime(RandomMachineFaults.PauseMax) };
                Fault Draw() => new(random.DrawKind(), [machine], random.DrawTime(RandomMachineFaults.DurationMax));
                faults.Run(machine.Name, token => trigger.PlayAsync(harness.Clock, _ => player.PlayAsync(Draw(), token), token));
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
