using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Workloads;

/// <summary>
/// The programs that workloads run beside the members, such as read replicas and HTTP clients. Scripts and sweeps inject faults into their
/// machines, and a server that a disk error has ended is restarted, as a service manager would do.
/// </summary>
internal sealed class WorkloadPrograms(World world)
{
    /// <summary>A random stall of a disk that is too short to make any stop time out.</summary>
    public static readonly TimeSpan BriefStallMax = TimeSpan.FromMilliseconds(150);

    private readonly List<IMachineProgram> _programs = [];
    private readonly HashSet<Machine> _heldDown = [];
    private readonly HashSet<Machine> _withFailingDisks = [];
    private readonly Queue<Machine> _failed = new();

    public IEnumerable<Machine> Machines => _programs.Select(static program => program.Machine);

    /// <summary>The machines that are stopped when the faults end, such as the operator's.</summary>
    public List<Machine> EndingWithFaults { get; } = [];

    public Machine AddMachine(string name) => world.AddMachine(name, StrictMachines.Options);

    /// <summary>Adds a machine whose disk has the faults of the members' disks, except for long stalls.</summary>
    public Machine AddServer(string name, DiskFaultOptions disk)
    {
        bool hasLongStalls = disk.StallPartsPerMillion > 0 && disk.StallTimeMax > BriefStallMax;
        disk = Restrictions.BriefStalls.AppliesIf(hasLongStalls, world) ? disk with { StallTimeMax = BriefStallMax } : disk;
        Machine machine = world.AddMachine(name, StrictMachines.Options with { Disk = disk });
        machine.ExpectsFailure = exception =>
        {
            bool isExplained = (DiskFailures.CanOccur(disk) || _withFailingDisks.Contains(machine)) && DiskFailures.Explain(exception);
            if (isExplained)
            {
                _failed.Enqueue(machine);
            }

            return Exemptions.DiskErrorEndsServer.AppliesIf(isExplained, world);
        };
        return machine;
    }

    public T Add<T>(T program)
        where T : IMachineProgram
    {
        _programs.Add(program);
        return program;
    }

    public bool MayLoseDisk(Machine machine) => _programs.Exists(program => program.Machine == machine && program.MayLoseDisk);

    /// <summary>Called before a fault begins on one of the machines.</summary>
    public void Expect(MachineFaultKind kind, Machine machine)
    {
        if (DiskFailures.AreCausedBy(kind))
        {
            _withFailingDisks.Add(machine);
        }
    }

    /// <summary>Does nothing if the machine runs or is held down.</summary>
    public void Boot(Machine machine)
    {
        if (!machine.IsOn && !_heldDown.Contains(machine))
        {
            _programs.Find(program => program.Machine == machine)!.Boot();
        }
    }

    /// <summary>Keeps a machine from booting until <see cref="Release"/>.</summary>
    public void HoldDown(Machine machine) => _heldDown.Add(machine);

    public void ReleaseAll() => _heldDown.Clear();

    public void Release(Machine machine)
    {
        _heldDown.Remove(machine);
        Boot(machine);
    }

    /// <summary>Stops programs gracefully, and holds their machines down.</summary>
    public async Task EndAsync(IEnumerable<Machine> machines, TimeSpan limit)
    {
        foreach (Machine machine in machines)
        {
            HoldDown(machine);
            await machine.StopAsync(limit);
        }
    }

    public void RestartFailed()
    {
        while (_failed.TryDequeue(out Machine? machine))
        {
            Boot(machine);
        }
    }
}
