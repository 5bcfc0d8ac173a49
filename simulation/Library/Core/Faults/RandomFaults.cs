using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Simulation.Faults;

/// <summary>Random machine faults, for scenarios without their own plan.</summary>
public static class RandomFaults
{
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromSeconds(60);

    /// <summary>
    /// For the given time, the machines repeatedly crash, lose power, stop, pause, are cut off or get their messages late, and restart from
    /// their disks. Some runs have resets, lost responses, failures of DNS, wrong clocks, or single threads that stall.
    /// The disk of a machine that has written files also fills up, stalls or fails, and a program that then ends is restarted.
    /// Faults strike at random moments, and at events such as a flush. Most last up to 3 seconds, and some up to half of the time. Then
    /// everything heals, and all the machines are running. The call returns when their errors have ceased, and fails the run if those go
    /// on for two minutes. If the scenario is a function, a failure is shrunk to the faults that it needs.
    /// </summary>
    /// <param name="world">The run's world.</param>
    /// <param name="harness">The scenario's own platform.</param>
    /// <param name="duration">How long faults are injected, in virtual time.</param>
    /// <param name="machines">The machines, which must already be booted.</param>
    public static Task RunAsync(World world, IPlatform harness, TimeSpan duration, params IReadOnlyList<Machine> machines) =>
        RunAsync(world, harness, duration, machines, new RandomFaultOptions());

    /// <summary>Injects random faults of chosen kinds and lengths, and then heals everything.</summary>
    /// <param name="world">The run's world.</param>
    /// <param name="harness">The scenario's own platform.</param>
    /// <param name="duration">How long faults are injected, in virtual time.</param>
    /// <param name="machines">The machines, which must already be booted.</param>
    /// <param name="options">The kinds of faults, and the longest outage.</param>
    public static async Task RunAsync(
        World world, IPlatform harness, TimeSpan duration, IReadOnlyList<Machine> machines, RandomFaultOptions options)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentNullException.ThrowIfNull(harness);
        ArgumentNullException.ThrowIfNull(machines);
        ArgumentNullException.ThrowIfNull(options);
        if (!world.IsIntercepted && options.Kinds.Where(FaultKinds.IsOfSystemCall).ToArray() is [_, ..] impossible)
        {
            throw new ArgumentException($"{string.Join(", ", impossible)}: only with the package SimGraph.Interception", nameof(options));
        }

        RandomFaultSource source = world.Options.RandomFaults ?? new(Profiles.Swarm, given: null);
        RandomFaultPlan plan = source.Take(world, duration, machines.Count, options);
        var player = new RandomFaultPlayer(world, harness.Clock, machines, options.LongestOutage);
        machines.ToList().ForEach(static machine => machine.Supervision |= Supervision.AtStart);
        machines.ToList().ForEach(machine => machine.LongestStall = options.LongestStall);
        TimeSpan stopLimit = machines.Select(static machine => machine.Options.StopLimit).Append(TaskScope.DefaultStopLimit).Max();
        await using (var faults = new TaskScope(harness.Tasks, "faults"))
        {
            new MachineFaults(world, harness, plan.Faults, stopLimit, new Restarted(machines), faults)
            {
                Triggers = plan.Triggers,
                SweptKinds = [.. RandomMachineFaults.Kinds.Intersect(options.Kinds)],
                Player = player,
            }.Start();
            Task end = harness.Clock.DelayAsync(duration, CancellationToken.None);
            await (options.Progress is { } progress ? WatchAsync(world, harness, machines, progress, end) : end);

            // A stop that has begun gets its whole time.
            await faults.StopAsync(stopLimit);
        }

        machines.ToList().ForEach(static machine => machine.LongestStall = TimeSpan.Zero);
        player.HealAll();
        await (world.Interceptor?.RecoverAsync() ?? Task.CompletedTask);
        if (options.Kinds.All(FaultKinds.IsOfDisk))
        {
            world.CountPremise(
                machines.Any(static machine => machine.Disk.Changes > 0),
                "no machine has written a file, so no fault of a disk could strike");
        }
    }

    // The scenario or any other machine may be a client, whose links the faults also cut.
    private static Task WatchAsync(World world, IPlatform harness, IReadOnlyList<Machine> machines, Func<long> progress, Task end)
    {
        var check = new ProgressCheck(world, harness.Clock, ProgressTimeout, () => Health.Describe(world, machines));
        bool HasMajority() => machines.Any(member => Health.HasMajority(member, machines))
            && machines.Count(member => Health.IsHealthy(member) && Health.AreConnected(world.Harness, member)) > machines.Count / 2
            && world.Machines.Except(machines).All(other => !other.IsOn || Health.HasMajority(other, machines));
        check.Add(new("liveness.no-progress", $"its {nameof(RandomFaultOptions.Progress)} has not changed", progress, HasMajority)
        {
            HoldAfter = TimeSpan.FromSeconds(1),
        });
        return check.WatchAsync(end);
    }

    private sealed record Restarted(IReadOnlyList<Machine> Machines) : IFaultyMachines
    {
        public bool MayLoseDisk(Machine machine) => true;

        public void Boot(Machine machine) => machine.Restart();
    }
}
