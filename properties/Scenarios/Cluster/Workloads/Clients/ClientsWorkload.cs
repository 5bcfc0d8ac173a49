using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Query;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>
/// Clients that read and write counters, registers and items. Every run has them, and their history must be linearizable.
/// </summary>
internal sealed class ClientsWorkload : Workload
{
    private readonly List<(Machine Machine, ClientWorkload Client)> _clients = [];
    private readonly WorkloadHistory _work;
    private Machine? _shortLived;

    private ClientsWorkload(ClusterRun run)
        : base(run)
    {
        _work = new WorkloadHistory(World, Plan.Counters, Plan.Clients);
        Cluster.Commits.FirstCommitted += _work.Clients.Committed;
        Cluster.Acknowledgements.AcknowledgedByAll = _work.Accepted.AcknowledgedByAll;
        Cluster.AppliedByLeader = Plan.Acknowledgements is null ? null : _work.Accepted.AppliedByLeader;
    }

    public static WorkloadKind Kind { get; } = new("clients", static _ => true, static run => new ClientsWorkload(run))
    {
        Clients = static plan => plan.Clients,
        ConfigureMember = static (plan, options) => !plan.EvictsSessions ? options
            : options with { State = options.State with { SessionsMax = Math.Max(1, WorkloadKinds.ClientsIn(plan)) } },
    };

    /// <summary>What the clients requested and received so far.</summary>
    public ClientHistory History => _work.Clients;

    public override IEnumerable<Machine> Writers => _clients.Select(static one => one.Machine);

    private ClusterPlan Plan => Run.Plan;

    /// <summary>While they are held, the clients start no new operation.</summary>
    public void Hold(bool isHeld) => _clients.ForEach(one => one.Client.IsHeld = isHeld);

    /// <summary>No write can be acknowledged by all members while one of them is down.</summary>
    public void AvoidAcknowledgementsOfAll(bool avoids) => _clients.ForEach(one => one.Client.AvoidsAll = avoids);

    public override void Start(TaskScope faults)
    {
        foreach (int[] numbers in Enumerable.Range(0, Plan.Clients).Chunk(Plan.ClientsPerProcess))
        {
            Boot(numbers);
        }

        foreach ((Machine machine, ClientWorkload client) in _clients)
        {
            Run.AddGoal(
                MajorityProgress.Check, $"{machine.Name} receives no acknowledgements", () => client.Answered,
                () => client.HasWork && Run.CanServe(machine));
        }

        if (Plan.EvictsSessions)
        {
            _shortLived = Run.Programs.AddMachine("visitors");
            _shortLived.Boot(new ShortLivedClients(World, Plan, Cluster.Client).RunAsync);
        }
    }

    public override Task BeginRecoveryAsync() => _shortLived?.StopAsync(Plan.StopLimit) ?? Task.CompletedTask;

    public override async Task ServeDuringOutageAsync(MajorityProgress majority)
    {
        _clients.ForEach(static one => one.Client.Resume());
        await majority.ServeAsync(_clients.ConvertAll(static one => one.Client), Plan.Outage!.Operations);
        Hold(false);
    }

    public override async Task EndWritesAsync()
    {
        _clients.ForEach(static one => one.Client.Resume());
        await Run.WaitForProgressAsync(() => _clients.Select(static one => one.Client.Acknowledged), "liveness.no-progress");
        foreach ((Machine machine, _) in _clients)
        {
            await machine.StopAsync(Plan.StopLimit);
        }
    }

    /// <summary>Compares one member's graph with the clients' results.</summary>
    public override Task ConvergeAsync()
    {
        ClusterNode node = Cluster.Members.First();
        node.Inspect(async (state, cancellationToken) =>
        {
            // Writes that their clients abandoned may still be committed and applied during the audit.
            using var view = new GraphView(state.Graph);
            await _work.AuditAsync(view, cancellationToken);
        });
        return IdleClusterChecks.WaitForInspectionsAsync(Run, node);
    }

    public override Task FinishAsync()
    {
        ClientHistoryJudge.Judge(World, _work.Clients);
        _work.Accepted.Audit(Cluster.Commits.Newest);
        return Task.CompletedTask;
    }

    private void Boot(int[] numbers)
    {
        Machine machine = Run.Programs.AddMachine($"c{numbers[0] + 1}");
        ClientWorkload[] clients = [.. numbers.Select(number => new ClientWorkload(World, machine, number, OptionsOf(number), _work))];
        _clients.AddRange(clients.Select(client => (machine, client)));
        SilentConnections.Watch(machine, Cluster.Client.RequestLimit);
        machine.Boot(async (platform, stop) =>
        {
            SharedConnections? shared = Plan.SharesConnections ? new SharedConnections(platform, Cluster.Client) : null;
            await Join.AllAsync([.. clients.Select(client => client.RunAsync(platform, shared, stop))]);
            await (shared?.StopAsync() ?? Task.CompletedTask);
        });
    }

    private WorkloadOptions OptionsOf(int client) => new(
        Cluster.Client, Plan.OperationLimit, Plan.ThinkTimeMax, client >= Plan.Clients - Plan.Readers ? 100 : Plan.ReadPercent,
        Plan.LeaseReadPercent, Plan.OperationsMax, Plan.Acknowledgements, Plan.Sizes, WorksInBursts: Plan.ClientsPerProcess > 1,
        InitialStateBytes: client == 0 ? Plan.InitialStateBytes : 0);
}
