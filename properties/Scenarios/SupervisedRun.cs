using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Properties;

/// <summary>A run whose servers may exit because their disks fail. They are restarted, as a service manager would do.</summary>
internal abstract class SupervisedRun(World world, IPlatform harness, IScriptedPlan plan, DiskFaultOptions disk)
    : ScriptedRun(world, harness, plan)
{
    private static readonly TimeSpan RestartInterval = TimeSpan.FromMilliseconds(500);
    private readonly Queue<Machine> _failed = new();

    protected bool DisksFail { get; } =
        disk with { StallPartsPerMillion = 0, StallTimeMax = DiskFaultOptions.None.StallTimeMax } != DiskFaultOptions.None
        || plan.Triggers.Any(static fault => fault.Kind is FailedDiskCall or ReadError)
        || plan.Faults.Any(static fault => fault.Kind == DiskFull);

    protected override IReadOnlyList<MachineFaultKind> SweptKinds =>
        [SlowDiskCall, Crash, PowerLoss, Stop, ResetConnections, CutOff, Starve, .. DisksFail ? [FailedDiskCall] : (MachineFaultKind[])[]];

    /// <summary>Draws faults at events and at rare sites, of every kind that such a run survives.</summary>
    public static IReadOnlyList<TriggeredFault<MachineFaultKind>> DrawTriggers(
        FaultDraws faults, TimeSpan during, IReadOnlyList<string> probes) =>
    [
        .. faults.AtEvents(during, probes, FaultDraws.ScriptKinds),
        .. faults.AtRareSites(
            during,
            [FailedDiskCall, FailedDiskCall, SlowDiskCall, Crash, PowerLoss, Stop],
            [ResetConnections, Crash, Stop, Pause, CutOff]),
        .. faults.OfStarvationAtEvents(during, probes),
    ];

    /// <summary>The script and the supervisor may both restart a server that failed during a stop.</summary>
    public override void Boot(Machine machine)
    {
        if (!machine.IsOn)
        {
            base.Boot(machine);
        }
    }

    protected Machine AddServer(string name, DiskLatency? flush = null)
    {
        Machine machine = World.AddMachine(name, StrictMachines.Options with { Disk = disk with { Flush = flush ?? disk.Flush } });
        machine.ExpectsFailure = exception =>
        {
            if (!(DisksFail && DiskFailures.Explain(exception)))
            {
                return false;
            }

            World.Count("disk-aborts");
            _failed.Enqueue(machine);
            return true;
        };
        return machine;
    }

    protected override void Start(TaskScope faults)
    {
        base.Start(faults);
        if (DisksFail)
        {
            faults.Run("supervise", SuperviseAsync);
        }
    }

    protected override void Supervise() => RestartFailed();

    private async Task SuperviseAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Harness.Clock.DelayAsync(RestartInterval, cancellationToken);
            RestartFailed();
        }
    }

    private void RestartFailed()
    {
        while (_failed.TryDequeue(out Machine? machine))
        {
            Boot(machine);
        }
    }
}
