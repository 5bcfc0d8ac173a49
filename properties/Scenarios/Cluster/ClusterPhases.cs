using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Faults;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Cluster.Workload;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster;

/// <summary>The phases shared by all runs with a cluster: it starts the nodes, the clients and the faults of the plan.</summary>
internal abstract class ClusterPhases : PhasedRun
{
    private const int HoldAfterElectionTimeouts = 5;
    private static readonly TimeSpan HoldAfterMin = TimeSpan.FromSeconds(2);
    private readonly ClusterPlan _plan;
    private readonly List<(Machine Machine, ClientWorkload Workload)> _clients = [];
    private FaultInjector? _injector;

    protected ClusterPhases(World world, IPlatform harness, ClusterPlan plan)
        : base(world, harness, new PhaseTimes(plan.SafetyTime, plan.LivenessLimit, plan.StopLimit))
    {
        _plan = plan;
        Cluster = new ClusterUnderTest(world, harness, plan);
        Work = new WorkloadHistory(world, plan.Counters, plan.Clients);
        Steady = new SteadyClient(world, plan, Cluster.Client);
        Cluster.Commits.FirstCommitted = Work.Clients.Committed;
        Cluster.Acknowledgements.AcknowledgedByAll = Work.Accepted.AcknowledgedByAll;
        Cluster.AppliedByLeader = plan.Acknowledgements is null ? null : Work.Accepted.AppliedByLeader;
        Machines = [.. Cluster.Nodes.Select(static node => node.Machine)];
    }

    public sealed override IReadOnlyList<Machine> Machines { get; }

    protected ClusterUnderTest Cluster { get; }

    protected WorkloadHistory Work { get; }

    protected SteadyClient Steady { get; }

    /// <inheritdoc cref="FaultInjector.SweptClient"/>
    protected virtual IMachineProgram? SweptClient => null;

    public override void Boot(Machine machine) => Cluster.NodeOf(machine).Boot();

    internal override MachineFaultPlayer CreatePlayer() => new ClusterFaultPlayer(World, Harness, _plan, Cluster);

    protected override void Start(TaskScope faults)
    {
        _injector = new FaultInjector(World, Harness, _plan, Cluster, faults) { SweptClient = SweptClient };
        BootFounders(faults);
        BootClients();
        _injector.Start();
        foreach ((Machine machine, ClientWorkload client) in _clients)
        {
            RequireProgress(new ProgressGoal(
                MajorityProgress.Check, $"{machine.Name} receives no acknowledgements", () => client.Answered,
                () => client.HasWork && CanServe(machine))
            {
                HoldAfter = HoldAfterMin + (_plan.ElectionTimeout * HoldAfterElectionTimeouts),
            });
        }
    }

    protected override void Heal()
    {
        foreach (ClusterNode node in Cluster.Nodes)
        {
            node.IsHeldDown = node.IsGone;
            node.IsAbsent = false;
        }

        base.Heal();
    }

    protected override void Supervise()
    {
        AcceptCutLogs();
        BootAll();
    }

    protected override string Describe() => Cluster.Describe();

    protected override Task StopAsync(Machine machine) => Cluster.NodeOf(machine).StopAsync(Times.Stop);

    /// <summary>Checks progress during the plan's outage, if it has one, and then heals everything again.</summary>
    /// <param name="backupEnd">Returns the last index of a backup that must make progress too.</param>
    protected async Task SurviveOutageAsync(Func<ulong>? backupEnd = null)
    {
        var majority = new HealthyMajority(Cluster, _plan.Outage);
        if (_plan.Outage is not { } outage || majority.Faulty is [])
        {
            return;
        }

        MachineFaultPlayer player = CreatePlayer();
        foreach (Fault cut in outage.CutsOf(majority.Faulty, Machines))
        {
            await player.PlayAsync(cut, CancellationToken.None);
        }

        List<ClientWorkload> clients = _clients.ConvertAll(static client => client.Workload);
        clients.ForEach(static client => client.AvoidsAll = true);
        await DespiteAsync(outage.Faults, majority.Faulty, async () =>
        {
            await CatchUpAsync(majority);
            clients.ForEach(static client => client.Resume());
            await ProgressOf(majority).ServeAsync(clients, outage.Operations, backupEnd);
        });
        clients.ForEach(static client => (client.AvoidsAll, client.IsHeld) = (false, false));
        Heal();
    }

    /// <summary>Checks that members catch up under the plan's load, which replaces that of the clients meanwhile.</summary>
    protected async Task CatchUpAsync(HealthyMajority majority)
    {
        _clients.ForEach(static client => client.Workload.IsHeld = true);
        if (_plan.RecoveryLoad == RecoveryLoad.SteadyWrites)
        {
            await ProgressOf(majority).CatchUpDuringWritesAsync(Steady);
        }
        else if (_plan.RecoveryLoad == RecoveryLoad.NoWrites)
        {
            // A client that is only held would still retry its last write.
            var cut = new Fault(MachineFaultKind.CutOff, [.. _clients.Select(static client => client.Machine).Distinct()], Duration: null);
            Action reconnect = World.OmitsFaults ? FaultEffects.Nothing : CreatePlayer().Inject(cut);
            await ProgressOf(majority).CatchUpWithoutWritesAsync(Steady);
            reconnect();
        }

        _clients.ForEach(static client => client.Workload.IsHeld = false);
    }

    /// <summary>Waits until every client has completed more operations, and then stops the clients.</summary>
    protected async Task EndWorkAsync()
    {
        _clients.ForEach(static client => client.Workload.Resume());
        await ProgressAsync(() => _clients.Select(static client => client.Workload.Acknowledged), "liveness.no-progress");
        foreach ((Machine machine, _) in _clients)
        {
            await machine.StopAsync(Times.Stop);
        }
    }

    private MajorityProgress ProgressOf(HealthyMajority majority) => new(World, Harness, _plan, Cluster, majority);

    /// <summary>
    /// A node with a cut log helps to elect only in a unanimous election. If a voter cannot return, the manual tells the operator to accept
    /// the cut. That is safe here, because the harness knows which logs were merely torn.
    /// </summary>
    private void AcceptCutLogs()
    {
        bool lacksVoter = Cluster.Nodes.Any(static node => node.IsGone || node.LostFolder != 0 || node.Damage.IsReported);
        if (!lacksVoter || Cluster.Leader is { Replica.Status.Role: ConsensusRole.Leader })
        {
            return;
        }

        foreach (ClusterNode node in Cluster.Nodes.Where(static node => node is { Machine.IsOn: true, IsUncertain: true }))
        {
            if (!node.Damage.Exists)
            {
                node.AcceptCutLog();
            }
        }
    }

    private bool CanServe(Machine client) =>
        Health.HasGroup(client, Machines, group => Cluster.HasMajority(node => group.Contains(node.Machine) && CanCatchUp(node)));

    /// <summary>With a low limit for snapshots, a node can follow only by the entries that all others still have in their logs.</summary>
    private bool CanCatchUp(ClusterNode node) => !_plan.Sets(ClusterOptionRanges.SnapshotBytesMax)
        || Cluster.Nodes.All(other => !(other.Replica?.Status.LogStart.Index > node.Replica?.Status.CommitIndex));

    private void BootFounders(TaskScope scope)
    {
        ClusterNode? late = _plan.LateJoinAt > TimeSpan.Zero ? Cluster.Founders[^1] : null;
        foreach (ClusterNode node in Cluster.Founders)
        {
            if (node != late)
            {
                node.Boot();
            }
        }

        if (late is not null)
        {
            late.IsHeldDown = true;
            scope.Run("late-join", async cancellationToken =>
            {
                await Harness.Clock.DelayAsync(_plan.LateJoinAt, cancellationToken);
                late.IsHeldDown = late.IsGone;
            });
        }
    }

    private void BootClients()
    {
        foreach (int[] numbers in Enumerable.Range(0, _plan.Clients).Chunk(_plan.ClientsPerProcess))
        {
            Machine machine = World.AddMachine($"c{numbers[0] + 1}", StrictMachines.Options);
            ClientWorkload[] workloads = [.. numbers.Select(number => new ClientWorkload(World, machine, number, OptionsOf(number), Work))];
            _clients.AddRange(workloads.Select(workload => (machine, workload)));
            SilentConnections.Watch(machine, Cluster.Client.RequestLimit);
            machine.Boot(async (platform, stop) =>
            {
                SharedConnections? shared = _plan.SharesConnections ? new SharedConnections(platform, Cluster.Client) : null;
                await Join.AllAsync([.. workloads.Select(workload => workload.RunAsync(platform, shared, stop))]);
                await (shared?.StopAsync() ?? Task.CompletedTask);
            });
        }
    }

    private WorkloadOptions OptionsOf(int client) => new(
        Cluster.Client, _plan.OperationLimit, _plan.ThinkTimeMax, client >= _plan.Clients - _plan.Readers ? 100 : _plan.ReadPercent,
        _plan.LeaseReadPercent, _plan.OperationsMax, _plan.Acknowledgements, _plan.Sizes, WorksInBursts: _plan.ClientsPerProcess > 1,
        InitialStateBytes: client == 0 ? _plan.InitialStateBytes : 0);
}
