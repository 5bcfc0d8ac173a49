// Plays the script. One fault at a time on each machine; a machine that a fault has ended runs again after it.

using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Plays a script of faults of machines and links.</summary>
/// <param name="world">The run's.</param>
/// <param name="harness">The platform that the scenario got with the world.</param>
/// <param name="script">In any order.</param>
/// <param name="stopLimit">How long a graceful stop may take.</param>
/// <param name="run">The machines.</param>
/// <param name="scope">Owns the faults: stop it, and no new one begins.</param>
public sealed class MachineFaults(
    World world, IPlatform harness, IReadOnlyList<MachineFault> script, TimeSpan stopLimit, IFaultyMachines run, TaskScope scope)
{
    private readonly MachineFaultPlayer _player = new(world, harness.Clock, stopLimit, run.Boot);
    private readonly HashSet<Machine> _busy = [];

    /// <summary>More faults, which wait for events. The argument of each is the other machine of a link.</summary>
    public IReadOnlyList<TriggeredFault<MachineFaultKind>> Triggers { get; init; } = [];

    /// <summary>Begins now.</summary>
    public void Start()
    {
        foreach (MachineFault fault in script)
        {
            scope.Run($"fault-{fault.Kind}", token => PlayAsync(fault, token));
        }

        new TriggeredFaults(harness.Clock, run.Machines, scope).Start(
            Triggers, (fault, machine, token) => PlayAsync(fault.Kind, machine, fault.Argument, fault.Duration, token));
    }

    private async Task PlayAsync(MachineFault fault, CancellationToken cancellationToken)
    {
        await harness.Clock.DelayAsync(fault.At, cancellationToken);
        await PlayAsync(fault.Kind, run.Machines[fault.Machine % run.Machines.Count], fault.Other, fault.Duration, cancellationToken);
    }

    private async Task PlayAsync(MachineFaultKind kind, Machine machine, int other, TimeSpan duration, CancellationToken cancellationToken)
    {
        if (!machine.IsOn || !_busy.Add(machine))
        {
            return;
        }

        try
        {
            bool keepsDisk = kind == MachineFaultKind.Wipe && !run.MayLoseDisk(machine);
            await _player.PlayAsync(
                keepsDisk ? MachineFaultKind.Crash : kind, machine, run.Machines[other % run.Machines.Count], duration, cancellationToken);
        }
        finally
        {
            _busy.Remove(machine);
        }
    }
}
