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
internal sealed class LinearizabilityWorkload : Workload
{
    private readonly List<(Machine Machine, RecordingClient Client)> _clients = [];
    private readonly WorkloadHistory _work;

    private LinearizabilityWorkload(ClusterRun run)
        : base(run)
    {
        _work = new WorkloadHistory(World, Plan.Clients.Counters, Plan.Clients.Count);
        Cluster.Commits.FirstCommitted += _work.Clients.Committed;
        Cluster.Acknowledgements.AcknowledgedByAll = _work.Accepted.AcknowledgedByAll;
        Cluster.AppliedByLeader = Plan.Acknowledgements is null ? null : _work.Accepted.AppliedByLeader;
    }

    public static WorkloadKind Kind { get; } = new("clients", static _ => true, static run => new LinearizabilityWorkload(run))
    {
        Clients = static plan => plan.Clients.Count,
        ConfigureMember = static (plan, options) => !plan.Clients.EvictsSessions ? options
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
        foreach (int[] numbers in Enumerable.Range(0, Plan.Clients.Count).Chunk(Plan.Clients.PerProcess))
        {
            Boot(numbers);
        }

        foreach ((Machine machine, RecordingClient client) in _clients)
        {
            Run.AddGoal(
                MajorityProgress.Check, $"{machine.Name} receives no acknowledgements", () => client.Answered,
                () => client.HasWork && Run.CanServe(machine));
        }

        if (Plan.Clients.EvictsSessions)
        {
            Machine shortLived = Run.Programs.AddMachine("visitors");
            Run.Programs.EndingWithFaults.Add(shortLived);
            shortLived.Boot(new ShortLivedClients(World, Plan, Cluster.Client).RunAsync);
        }
    }

    public override async Task ServeAsync(MajorityProgress majority)
    {
        _clients.ForEach(static one => one.Client.Resume());
        await majority.ServeAsync(_clients.ConvertAll(static one => one.Client), Plan.Outage!.Operations);
        Hold(false);
    }

    public override async Task QuiesceAsync()
    {
        _clients.ForEach(static one => one.Client.Resume());
        await Run.WaitForProgressAsync(() => _clients.Select(static one => one.Client.Acknowledged), "liveness.no-progress");
        foreach ((Machine machine, _) in _clients)
        {
            await machine.StopAsync(Plan.StopLimit);
        }
    }

    /// <summary>Compares one member's graph with the clients' results.</summary>
    public override Task CheckAsync()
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

    public override Task AuditAsync()
    {
        ClientHistoryJudge.Judge(World, _work.Clients);
        _work.Accepted.Audit(Cluster.Commits.Newest);
        return Task.CompletedTask;
    }

    private void Boot(int[] numbers)
    {
        Machine machine = Run.Programs.AddMachine($"c{numbers[0] + 1}");
        RecordingClient[] clients =
        [
            .. numbers.Select(number => new RecordingClient(
                World, machine, number, Plan, Cluster.Client, _work, new OperationTimes(Cluster, machine, Cluster.Client.RequestLimit))),
        ];
        _clients.AddRange(clients.Select(client => (machine, client)));
        SilentConnections.Watch(machine, Cluster.Client.RequestLimit);
        machine.Boot(async (platform, stop) =>
        {
            SharedConnections? shared = Plan.Clients.SharesConnections ? new SharedConnections(platform, Cluster.Client) : null;
            await Join.AllAsync([.. clients.Select(client => client.RunAsync(platform, shared, stop))]);
            await (shared?.StopAsync() ?? Task.CompletedTask);
        });
    }
}
