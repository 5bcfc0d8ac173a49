// Every member serves HTTP and keeps an audit log. Clients send requests while the faults last, and each must be served once everything has
// healed. In some runs the members are stopped in the middle of requests.

using SimGraph.Http;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Workloads.Replicas;
using SimGraph.Properties.Http;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Cluster.Workloads.Http;

internal sealed class HttpWorkload : Workload
{
    private readonly HttpPlan _plan;
    private readonly AuditOptions _auditOptions;
    private readonly HttpAuditCheck _audit;
    private readonly CommittedGraph _graph;
    private readonly List<HttpMember> _members;
    private readonly HttpMonitor _monitor;
    private readonly HttpReplica? _replica;
    private readonly NodePortVisitor? _visitor;
    private readonly List<Machine> _clients = [];
    private readonly List<HttpCounter> _counters = [];
    private readonly List<HttpReplicaClient> _replicaClients = [];
    private int _turn;

    private HttpWorkload(ClusterRun run)
        : base(run)
    {
        _plan = run.Plan.Http!;

        // The planner gives these runs no small limits.
        Restrictions.WorkableLimits.AppliesIf(_plan.Imports || _plan.Files, World);
        _auditOptions = new AuditOptions { FileBytesMax = _plan.AuditFileBytes };
        _audit = new HttpAuditCheck(World, _auditOptions, _plan.NeedsTokens);
        _graph = new CommittedGraph(Cluster);
        string[] clients = [.. Enumerable.Range(1, _plan.Clients).Select(static number => $"h{number}")];
        string tokens = HttpTokens.FileOf([.. clients, HttpInspector.Name, NodePortVisitor.Name, HttpTokens.Others]);
        HttpOptions http = ServiceOptions(_plan);

        // The platform of the service presents the member key.
        ClientOptions own = Cluster.ClientOfServer with { OperationLimit = _plan.ClusterLimit, Credential = null };
        HttpOptions ofMembers = http with { Cluster = own };
        _members = [.. Cluster.Nodes.Select(node => new HttpMember(Cluster, node, _graph, _plan, ofMembers, tokens, _auditOptions))];
        WorkloadPrograms programs = run.Programs;
        _monitor = programs.Add(new HttpMonitor(programs.AddMachine("monitor"), run, _members));
        _replica = !_plan.ReadReplica ? null : programs.Add(
            new HttpReplica(programs.AddServer("hr1", run.Plan.Disk), PublisherComponent.FollowerOf("hr1", Cluster), http, tokens));
        Array.ForEach(clients, AddClient);
        if (_plan.Inspects)
        {
            var inspector = new HttpInspector(programs.AddMachine(HttpInspector.Name), run, _graph, _members, _replica);
            _clients.Add(programs.Add(inspector).Machine);
            _visitor = programs.Add(new NodePortVisitor(programs.AddMachine(NodePortVisitor.Name), _plan, Cluster));
            _clients.Add(_visitor.Machine);
        }

        Cluster.DiskLost += () => _counters.ForEach(_audit.ForgetEarlierRequests);
    }

    public static WorkloadKind Kind { get; } = new("http", static plan => plan.Http is not null, static run => new HttpWorkload(run))
    {
        AddTo = static (plan, planner) => new HttpPlanner(planner).AddTo(plan),
        Clients = static plan => (plan.Nodes + plan.Spares) * plan.Http!.ClusterClients,
        CommandBytes = 16 * 1024,

        // An asynchronous write has no results to check, and a write for all members cannot succeed while one is faulty.
        IntolerableDefaults = [WriteAcknowledgement.Asynchronous, WriteAcknowledgement.All],
        ConfigureMember = static (plan, options) => plan.Http!.ScarceMemory ? options with { ClientBytesMax = 4096 } : options,
    };

    public override IEnumerable<Machine> Writers => _clients;

    public override IEnumerable<string> Scopes => [.. HttpMember.Scopes, .. PublisherComponent.Scopes];

    public override IEnumerable<string> Folders => [_auditOptions.Directory];

    private IEnumerable<long> Answers =>
        [.. _counters.Select(static counter => counter.Acknowledged), .. _replicaClients.Select(static client => client.WritesSeen)];

    /// <summary>The members publish for the read replica, unless they already do for another workload.</summary>
    public override IEnumerable<MemberComponent> CreateComponents(ClusterNode node, IPlatform platform) =>
    [
        .. _replica is null || Run.Plan.Replicas is not null ? (MemberComponent[])[]
            : [new PublisherComponent(platform, PublisherComponent.OptionsOf(node.Machine.Name, Cluster))],
        _members[node.Id.Value - 1].CreateComponent(platform),
    ];

    public override void Start(TaskScope faults)
    {
        Machine[] replicas = _replica is null ? [] : [_replica.Machine];

        // The clients have one goal together, because a busy service does not refuse requests fairly.
        Run.AddGoal(
            "http.no-progress", "no client's write succeeds", () => Answers.Sum(),
            () => _clients.Take(_plan.Clients).Any(client => Run.CanServe(client, replicas)));
    }

    public override Task CheckBeforeOutageAsync() => RequireReadyAsync();

    public override Task ServeAsync(MajorityProgress majority) =>
        majority.RequireAnswersAsync("http.no-progress", "an HTTP client", () => Answers);

    public override async Task QuiesceAsync()
    {
        await Run.WaitForProgressAsync(() => _counters.Select(static counter => counter.Acknowledged), "http.no-progress");
        await Run.WaitForProgressAsync(() => _replicaClients.Select(static client => client.WritesSeen), "http.replica-no-progress");
        await Run.Programs.EndAsync(_clients, Run.Plan.StopLimit);
    }

    public override async Task CheckAsync()
    {
        await RequireReadyAsync();
        await Run.Programs.EndAsync([_monitor.Machine], Run.Plan.StopLimit);
    }

    public override async Task AuditAsync()
    {
        foreach (HttpMember member in _members.Where(static member => !member.Member.IsGone))
        {
            await _audit.ReadAsync(member.Machine);
        }

        _counters.ForEach(counter => counter.CheckLog(Cluster));
        _counters.ForEach(_audit.CheckApplied);
        _visitor?.CheckLog(_audit);
        if (!Exemptions.OutcomeNotAudited.AppliesIf(!_members.TrueForAll(static member => member.HasAlwaysStopped), World))
        {
            _counters.ForEach(_audit.CheckOutcomes);
        }
    }

    private Task RequireReadyAsync()
    {
        TimeSpan since = World.Now;
        string? FindUnready() => _monitor.FindUnreadySince(since, Cluster.Members);
        return Run.WaitUntilAsync(() => FindUnready() is null, "http.stays-unready", () => FindUnready()!);
    }

    private void AddClient(string name)
    {
        Machine machine = Run.Programs.AddMachine(name);
        _clients.Add(machine);
        if (_replica is null)
        {
            _counters.Add(new HttpCounter(World, name));
            Run.Programs.Add(new HttpVisitor(World, machine, Run, CreateChooser(), _counters[^1], _counters, _graph));
        }
        else
        {
            _replicaClients.Add(Run.Programs.Add(new HttpReplicaClient(machine, Run, CreateChooser(), _replica)));
        }
    }

    /// <summary>
    /// While the faults change, a client asks any node that has run, also a removed one. Afterwards the members take turns, because random
    /// choices could hit a faulty one until the time is up. Each request to a faulty one may last until its timeout, so a run that has
    /// spent its steps sends none.
    /// </summary>
    private Func<Random, NetworkAddress> CreateChooser()
    {
        int turn = _turn++;
        return random =>
        {
            bool takesTurns = World.Hold.IsActive || World.Now > Run.FaultsEnd;
            List<HttpMember> choices = _members.FindAll(
                one => Cluster.Members.Contains(one.Member) || (!takesTurns && one.Member is { Boots: > 0, IsGone: false }));
            choices.RemoveAll(one => Run.IsSpent && Run.InOutage.Contains(one.Machine));
            return choices[takesTurns ? turn++ % choices.Count : random.Next(choices.Count)].Address;
        };
    }

    private static HttpOptions ServiceOptions(HttpPlan plan) => new()
    {
        Cluster = null,
        RequestsMax = plan.RequestsMax,
        RequestLimit = plan.RequestLimit,
        HostNames = plan.SmallLimits ? [HttpMisuse.KnownHost] : ["other.example", $"{HttpMisuse.KnownHost}."],
        WriteLimit = TimeSpan.FromSeconds(plan.ShortTimeouts ? 0.5 : 5),
        ExplainLimit = TimeSpan.FromSeconds(plan.ShortTimeouts ? 0.02 : 2),
        BeatInterval = TimeSpan.FromSeconds(plan.ShortTimeouts ? 0.1 : 0.3),
        BodyBytesMax = plan.SmallLimits ? HttpPlan.SmallBodyBytes : 8 << 20,
        ImportsMax = plan.SmallLimits ? 1 : 2,
        ImportBytesMax = plan.SmallLimits ? HttpPlan.SmallImportBytes : 2L << 30,
        ImportIdBytesMax = plan.SmallLimits ? HttpPlan.SmallImportBytes : 512L << 20,
        MemoryBytesMax = plan.ScarceMemory ? 64L << 20 : 2L << 30,
        DrainLimit = plan.DrainLimit,
        StopLimit = TimeSpan.FromSeconds(2),
        ClientsMax = plan.ClusterClients,
        ImportBatchSize = plan.ImportsPairs ? 2 : 1,
        ForcedStepSize = plan.StepSize == 0 ? null : plan.StepSize,
        ExportChunkBytes = plan.ExportPieceBytes,
        Workers = new() { Workers = 2 },
        Queries = new() { PageSize = 2, Stream = new() { Capacity = 2 } },
    };
}
