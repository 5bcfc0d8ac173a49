using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties;

/// <summary>A run whose servers may end because their disks fail. They are restarted, as by a service manager.</summary>
internal abstract class SupervisedRun(World world, IPlatform harness, IScriptedPlan plan, DiskFaultOptions disk)
    : ScriptedRun(world, harness, plan)
{
    private static readonly TimeSpan RestartInterval = TimeSpan.FromMilliseconds(500);
    private readonly bool _disksFail =
        disk with { StallPartsPerMillion = 0, StallTimeMax = DiskFaultOptions.None.StallTimeMax } != DiskFaultOptions.None;

    private readonly Queue<Machine> _failed = new();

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
            if (!_disksFail || !DiskFailures.Explain(exception))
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
        if (_disksFail)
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
