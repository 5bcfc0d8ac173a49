using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workloads;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Faults;

/// <summary>Starts each fault of a plan at its time or event, and restarts nodes that have aborted.</summary>
internal sealed class FaultInjector(ClusterRun run, TaskScope scope)
{
    private static readonly TimeSpan LateGiveUp = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan SupervisorPause = TimeSpan.FromMilliseconds(500);
    private readonly DuplicateResources _duplicates = new(run.Cluster.World, run.Cluster);

    private ClusterPlan Plan => run.Plan;

    private ClusterUnderTest Cluster => run.Cluster;

    private World World => Cluster.World;

    /// <summary>Starts the faults that a workload's own plan has, for the machines that its script numbers.</summary>
    public static void StartScript(ClusterRun run, IScriptedPlan plan, IReadOnlyList<Machine> numbered, TaskScope scope) =>
        new MachineFaults(run.Cluster.World, run.Platform, plan.Faults, run.Plan.StopLimit, new NumberedMachines(run, numbered), scope)
        {
            Triggers = [.. plan.Triggers.Where(static trigger => !IsSwept(trigger))],
            SweptKinds = [],
            Player = run.Player,
        }.Start();

    public static bool IsSwept(TriggeredFault<MachineFaultKind> trigger) => SweptFaults.SiteOf(trigger.Event) is not null;

    public void Start()
    {
        ClusterFaults.All.Require([.. Plan.Faults.Select(static line => line.Kind), .. Plan.Triggers.Select(static line => line.Kind)]);
        NetworkFaultOptions faults = Plan.Network.Faults;
        run.Platform.Probes.Sometimes(Plan.Network.PendingReadResets, ClusterProbes.PendingReadResets);
        run.Platform.Probes.Sometimes(faults.MutePartsPerMillion > 0, ClusterProbes.MuteConnections);
        run.Platform.Probes.Sometimes(faults.RetransmitLimitMin >= LateGiveUp, ClusterProbes.LateGiveUp);
        scope.Run("script", PlayAsync);
        StartTriggers();
        foreach (ClusterNode node in Cluster.Nodes)
        {
            scope.Run($"supervise-{node.Machine.Name}", cancellationToken => SuperviseAsync(node, cancellationToken));
        }

        if (run.Programs.Machines.Any())
        {
            scope.Run("supervise-workloads", SuperviseProgramsAsync);
        }
    }

    /// <summary>Sweeps reach the machines of the workloads too, unless a workload forbids all faults.</summary>
    private void StartTriggers()
    {
        Machine[] nodes = [.. Cluster.Nodes.Select(static node => node.Machine)];
        bool isForbidden = WorkloadKinds.FaultsForbiddenBy(Plan)?.AppliesIf(true, World) is true;

        // A cut between the members does not reach the machines of a workload.
        IEnumerable<MachineFaultKind> swept = run.Programs.Machines.Any()
            ? ClusterFaults.Swept.Append(MachineFaultKind.CutOff) : ClusterFaults.Swept;
        new TriggeredFaults(run.Platform.Clock, run.Machines, scope) { SweptKinds = isForbidden ? [] : [.. swept] }
            .Start([.. Plan.Triggers.Where(one => IsSwept(one) && !isForbidden)], InjectAsync, ClusterFaults.All.KeyOf);
        new TriggeredFaults(run.Platform.Clock, nodes, scope) { SweptKinds = [] }
            .Start([.. Plan.Triggers.Where(static one => !IsSwept(one))], InjectAsync, ClusterFaults.All.KeyOf);
    }

    private async Task PlayAsync(CancellationToken cancellationToken)
    {
        TimeSpan start = World.Now;
        int line = 0;
        foreach (PlannedFault fault in Plan.Faults)
        {
            await run.Platform.Clock.DelayAsync(start + fault.At - World.Now, cancellationToken);
            scope.Run($"fault-{++line}", token => InjectAsync(fault, Cluster.Resolve(fault).Machine, token));
            if (Plan is { KeepsLeader: true, Changes: [], Priorities: 0, ChancePoints: false, Limits: null, Sizes: null })
            {
                TimeSpan tolerated = Cluster.Resolve(fault).ToleratedPartOf(fault.Duration);
                scope.Run($"leader-{line}", token => new StableLeader(World, run.Platform.Clock, Cluster).WatchAsync(tolerated, token));
            }
        }
    }

    private async Task SuperviseAsync(ClusterNode node, CancellationToken cancellationToken)
    {
        while (await run.Platform.Clock.TryDelayAsync(SupervisorPause, cancellationToken))
        {
            node.CheckMemory();
            _duplicates.Check(node.Machine);
            _duplicates.CheckAccepted(node);
            if (!node.IsHeldDown && !node.Machine.IsOn)
            {
                node.Boot();
            }
        }
    }

    private async Task SuperviseProgramsAsync(CancellationToken cancellationToken)
    {
        while (await run.Platform.Clock.TryDelayAsync(SupervisorPause, cancellationToken))
        {
            run.Programs.RestartFailed();
        }
    }

    private Task InjectAsync(TriggeredFault<MachineFaultKind> fault, Machine machine, CancellationToken cancellationToken)
    {
        int amount = fault.Argument % 2 == 0 ? fault.Argument : -fault.Argument;
        Fault translated = run.Player.Translate(fault.Kind, machine, fault.Duration, amount, MachineAt(fault.Argument / 2));
        return run.Player.PlayAsync(translated with { Task = fault.Task }, cancellationToken);
    }

    private Task InjectAsync(PlannedFault fault, Machine machine, CancellationToken cancellationToken)
    {
        if (machine.World.OmitsFaults)
        {
            return Task.CompletedTask;
        }

        ClusterFaults.All.Report(machine, fault.Kind, fault.Duration, fault);
        return run.Player.PlayAsync(
            run.Player.Translate(fault.Kind, machine, fault.Duration, fault.Amount, MachineAt(fault.Ordinal)), cancellationToken);
    }

    private Machine MachineAt(int ordinal) => Cluster.Nodes[ordinal % Cluster.Nodes.Count].Machine;

    private sealed class NumberedMachines(ClusterRun run, IReadOnlyList<Machine> machines) : IFaultyMachines
    {
        public IReadOnlyList<Machine> Machines => machines;

        public bool MayLoseDisk(Machine machine) => run.MayLoseDisk(machine);

        public void Boot(Machine machine) => run.Boot(machine);
    }
}
