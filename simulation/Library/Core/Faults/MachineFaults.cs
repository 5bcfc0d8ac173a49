// Each machine has at most one fault at a time, but other faults may begin while a task is starved. A machine that a fault turns off is
// rebooted when the fault ends.

using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Faults;

/// <summary>Plays a script of machine and link faults.</summary>
/// <param name="world">The run's world.</param>
/// <param name="harness">The scenario's own platform.</param>
/// <param name="script">The faults, in any order.</param>
/// <param name="stopLimit">How long a graceful stop may take.</param>
/// <param name="run">The machines.</param>
/// <param name="scope">Owns the fault tasks. Once it is stopped, no new fault starts.</param>
public sealed class MachineFaults(
    World world, IPlatform harness, IReadOnlyList<MachineFault> script, TimeSpan stopLimit, IFaultyMachines run, TaskScope scope)
{
    private readonly HashSet<Machine> _busy = [];

    /// <summary>Additional faults that events trigger. Their argument has the meaning of <see cref="MachineFault.Other"/>.</summary>
    public IReadOnlyList<TriggeredFault<MachineFaultKind>> Triggers { get; init; } = [];

    /// <summary>
    /// The faults that sweeps may inject on any machine and at any moment. By default, the kinds that this run's script applies to more
    /// than one machine, and those of its triggers that watch all machines.
    /// </summary>
    public IReadOnlyList<MachineFaultKind>? SweptKinds { get; init; }

    /// <summary>A scenario whose checkers must know of faults has its own player.</summary>
    internal MachineFaultPlayer Player
    {
        get => field ??= new(world, harness.Clock, () => run.Machines, stopLimit, run.Boot);
        init;
    }

    /// <summary>Starts the script. Its times are relative to this call.</summary>
    public void Start()
    {
        foreach (MachineFault fault in script)
        {
            scope.Run($"fault-{fault.Kind}", token => PlayAsync(fault, token));
        }

        new TriggeredFaults(harness.Clock, run.Machines, scope) { SweptKinds = SweptKinds ?? [.. UnrestrictedKinds()] }.Start(
            Triggers, (fault, machine, token) => PlayAsync(fault.Kind, machine, fault.Argument, fault.Duration, fault.Task, token));
    }

    // A script that always hits one machine may rely on the others being healthy.
    private IEnumerable<MachineFaultKind> UnrestrictedKinds() => script
        .GroupBy(static fault => fault.Kind, static fault => fault.Machine)
        .Where(hit => run.Machines.Count == 1 || hit.Distinct().Count() > 1).Select(static hit => hit.Key)
        .Concat(Triggers.Where(static fault => fault.Machine == 0).Select(static fault => fault.Kind));

    // A scenario may add machines until the time of the fault.
    private Task<bool> PlayAsync(MachineFault fault, CancellationToken token) =>
        new FaultTrigger([world.Harness]) { From = fault.At }.PlayAsync(
            harness.Clock,
            _ => PlayAsync(fault.Kind, run.Machines[fault.Machine % run.Machines.Count], fault.Other, fault.Duration, fault.Task, token),
            token);

    private async Task PlayAsync(
        MachineFaultKind kind, Machine machine, int other, TimeSpan duration, string? task, CancellationToken cancellationToken)
    {
        if (!machine.IsOn || !_busy.Add(machine))
        {
            return;
        }

        try
        {
            bool keepsDisk = kind == MachineFaultKind.Wipe && !run.MayLoseDisk(machine);
            Machine peer = run.Machines[Math.Abs(other % run.Machines.Count)];
            Fault fault = Player.Translate(keepsDisk ? MachineFaultKind.Crash : kind, machine, duration, other, peer);
            await Player.PlayAsync(fault with { Task = task }, cancellationToken);
        }
        finally
        {
            _busy.Remove(machine);
        }
    }
}
