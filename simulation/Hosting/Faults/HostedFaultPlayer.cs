using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Faults;

/// <summary>Waits for the trigger of each <see cref="HostedFault"/>, and injects it. Faults may overlap.</summary>
/// <param name="world">The world of the run.</param>
/// <param name="clock">A clock that no fault affects.</param>
/// <param name="peers">The machines that a fault of all machines or of a group affects.</param>
/// <param name="stopTimeout">How long a graceful stop may take.</param>
internal sealed class HostedFaultPlayer(World world, TimeProvider clock, IReadOnlyList<Machine> peers, TimeSpan stopTimeout)
    : MachineFaultPlayer(world, clock, peers, stopTimeout, static ended => ended.Restart())
{
    public static readonly TimeSpan DefaultPauseMax = TimeSpan.FromSeconds(10);

    /// <summary>A recurring fault is skipped while this returns true.</summary>
    public Func<bool> IsSuspended { get; init; } = static () => false;

    /// <summary>Plays the faults until the scope stops. A machine that is off at that moment stays off.</summary>
    /// <param name="faults">The faults; null for a recurring fault of each peer.</param>
    /// <param name="scope">Owns the tasks of the faults.</param>
    public void Start(IEnumerable<HostedFault>? faults, TaskScope scope)
    {
        foreach (HostedFault fault in faults ?? Machines.Select(static peer => HostedFault.Recurring(peer.Name, DefaultPauseMax)))
        {
            scope.Run(fault.Machine, token => RunAsync(fault, token));
        }
    }

    // Recordings depend on the names and the order of the choices.
    private async Task RunAsync(HostedFault fault, CancellationToken cancellationToken)
    {
        Machine machine = Find(fault.Machine);
        Machine other = Find(fault.Other ?? fault.Machine);
        bool recurs = fault.PauseMax > TimeSpan.Zero;
        if (fault.From > TimeSpan.Zero)
        {
            await Clock.DelayAsync(fault.From, cancellationToken);
        }

        do
        {
            if (recurs)
            {
                await Clock.DelayAsync(DrawTime(machine, fault.PauseMax), cancellationToken);
                if (IsSuspended())
                {
                    continue;
                }
            }

            if (fault.Event is { } name)
            {
                await World.Trace.Triggers.WhenAsync(name, fault.Skip, [machine], cancellationToken);
                if (World.OmitsFaults)
                {
                    continue;
                }

                World.CountFault("triggered");
                World.Trace.Emit(TraceKind.Fault, machine, text: World.Trace.IsRecording ? fault.ToString() : null);
            }

            MachineFaultKind kind = fault.Kind ?? DrawKind(machine);
            TimeSpan duration = recurs ? DrawTime(machine, fault.Duration) : fault.Duration;
            await PlayAsync(new InjectedFault(kind, machine, other, duration, fault.Amount), cancellationToken);
        }
        while (recurs);
    }

    private Machine Find(string name) => World.Machines.First(machine => machine.Name == name);

    private MachineFaultKind DrawKind(Machine machine) =>
        RandomMachineFaults.Kinds[(int)World.Choose(World.Site("hosted.fault"), machine, (uint)RandomMachineFaults.Kinds.Count)];

    private TimeSpan DrawTime(Machine machine, TimeSpan max) =>
        TimeSpan.FromMilliseconds(1 + World.Choose(World.Site("hosted.fault.time"), machine, (uint)Math.Max(1, max.TotalMilliseconds)));
}
