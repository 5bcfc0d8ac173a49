using SimGraph.Hosting;
using SimGraph.Simulation.Faults;
using static SimGraph.Shipped.ShippedPrograms;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Shipped;

/// <summary>The steps of each <see cref="IncidentKind"/>, and the operator's jobs that follow them under random faults.</summary>
internal sealed class IncidentScripts(ShippedPrograms programs, int nodes)
{
    /// <summary>The id of the node that is removed. It is not the first node, which publishes to the read replica.</summary>
    public const int Removed = 2;

    public const string UnknownHost = "unresolvable";

    // A cluster of one node without TLS, for simple checks. It ends before the other nodes start.
    private const string Single = "single";
    private const string SingleCluster = "other";
    private const string Operator = "operator";
    private const string Probe = "probe";

    // Long enough for an election, and for the leader to record the data folder of each member.
    private const int SettleSeconds = 6;

    // Half of the default grace period of Kubernetes.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan RefusalTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan BetweenJobs = TimeSpan.FromSeconds(2);

    private readonly string[] _names = [.. Enumerable.Range(1, nodes).Select(NameOf)];
    private readonly string _last = NameOf(nodes);

    /// <summary>The services that only the scripts start.</summary>
    public IReadOnlyList<HostedService> Services =>
    [
        // It publishes with NetMQ, whose internal sockets are still open when the server exits.
        new(Single, SingleNode()) { StartsOnDemand = true, MayLeak = true },
        new(Probe, programs.Client()) { StartsOnDemand = true },
        new(Operator, programs.Server("verify-backup --folder /backup")) { StartsOnDemand = true, ToleratedExitCodes = [FailureCode] },
    ];

    private IEnumerable<int> Ids => Enumerable.Range(1, nodes);

    /// <summary>Each incident begins when the operator has founded the cluster.</summary>
    public HostedScript[] Of(IncidentKind incident)
    {
        HostedScript[] scripts = ScriptsOf(incident);
        return Array.Find(scripts, static script => script.Phase == ScriptPhase.Incident) is not { } steps ? [Incident(Found()), .. scripts]
            : [.. scripts.Select(script => script == steps ? Incident([Found(), .. script.Steps]) : script)];
    }

    /// <summary>The first node compacts its log alone, sends snapshots to the others, and stops as the leader under load.</summary>
    public HostedScript[] Growth() =>
    [
        Incident(
        [
            Found(), Wait(SettleSeconds / 2), .. Ids.Skip(1).Select(Add), Job("backup --folder /backup"), Wait(SettleSeconds / 2),
            Stop(_names[0]), Wait(SettleSeconds / 2), Inject(DeadAddress, _last), Start(_names[0]), Wait(2), Heal(_last),

            // No disk has had a fault yet, so no audit log may have failed.
            .. _names.Select(name => Ready($"https://{name}")),
        ]),
    ];

    private HostedScript[] ScriptsOf(IncidentKind incident) => incident switch
    {
        IncidentKind.Membership => Membership(),
        IncidentKind.WipedDisk => WipedDisk(),
        IncidentKind.StaleFolder => StaleFolder(),
        IncidentKind.NewAddresses => NewAddresses(),
        IncidentKind.BadDns => BadDns(),
        IncidentKind.WrongStarts => WrongStarts(),
        IncidentKind.BadClients => BadClients(),
        IncidentKind.Suspension => Suspension(),
        IncidentKind.LargeCommands => LargeCommands(),
        _ => throw new ArgumentOutOfRangeException(nameof(incident), incident, "not an incident"),
    };

    private HostedScript[] Membership() =>
    [
        Jobs(
            Add(nodes),
            Job("backup --folder /backup"),

            // These cannot be repeated: the node may be gone after a timeout, and the log may no longer reach back to the backup.
            MayFail(Job($"member remove --id {Removed}")),
            MayFail(Job("backup --folder /backup --continue")),
            VerifyBackup()),
    ];

    private HostedScript[] WipedDisk()
    {
        // The largest minority. If the number of nodes is odd, the vote of the wiped node would make it a majority.
        string[] lagging = _names[^((nodes + 1) / 2)..^1];
        string[] current = _names[..^(lagging.Length + 1)];
        return
        [
            Incident(
                LastIsReady(), Wait(SettleSeconds), Inject(CutOff, lagging), Wait(SettleSeconds),
                Inject(CutOff, current), Inject(Wipe, _last), Start(_last),
                Heal(lagging), Wait(2 * SettleSeconds), Heal(current)),
            ReplaceLast(),
        ];
    }

    private HostedScript[] StaleFolder() =>
    [
        Setup(
            new(StepAction.Start, _names), Found(), LastIsReady(), Wait(SettleSeconds), Stop(_last), Inject(Wipe, _names[..^1]),
            new(StepAction.Start, _names[..^1]), Found(), Inject(Crash, _names[..^1])),
        Incident(Wait(SettleSeconds), Unready($"https://{_last}"), Inject(Wipe, _last), Start(_last, programs.Node(nodes, founders: 0))),
        ReplaceLast(),
    ];

    private HostedScript[] NewAddresses()
    {
        const int Port = NodePort + 1;
        IEnumerable<HostedStep> restarts = Ids.Select(id => Start(NameOf(id), programs.Node(id, nodes, Port)));
        return
        [
            Incident([LastIsReady(), Wait(SettleSeconds), .. restarts, LastIsReady()]),
            Jobs([.. Ids.Select(id => Job($"member move --id {id} --address {NameOf(id)}:{Port}", Port))]),
        ];
    }

    private HostedScript[] BadDns() =>
    [
        Setup(Start(Replica, programs.ReadReplica(UnknownHost)), Wait(SettleSeconds), Stop(Replica), Inject(DeadAddress, _names)),
        Incident(
            LastIsReady(), Heal(_names),
            Inject(DnsStall, _last), Start(_last), Wait(SettleSeconds), Stop(_last), Heal(_last), Start(_last)),
        Backup(),
    ];

    private HostedScript[] WrongStarts() =>
    [
        Setup(
            Start(Single), FoundSingle(), Wait(SettleSeconds),
            Refused(SingleNode(id: 2)), Refused(SingleNode(cluster: "third")),
            Inject(StatError, Single), Refused(SingleNode()), Heal(Single),

            // No refused start may have damaged the folder.
            Start(Single), Ready($"http://{Single}"),
            Start(Replica, programs.ReadReplica(Single)), Unready($"https://{Replica}"), Stop(Replica), Stop(Single)),
        Backup(),
    ];

    private HostedScript[] BadClients() =>
    [
        Setup(
            Start(Single), FoundSingle(), Wait(SettleSeconds),
            Check("graph-http", Single), Check("graph-stall", Single, $"{PublishPort}", string.Empty),
            Start(Probe, programs.Client("graph-stall", Single, "80", "GET /cou")), Wait(1), Stop(Single),
            Inject(OutputStall, Single), Start(Single, SingleNode(more: ["--config", programs.RequestLog])), Wait(SettleSeconds),
            Check("graph-flood", Single), Inject(Wipe, Single)),
        Backup(),
    ];

    // The script does not know the leader, so it suspends all members. The leader cannot tell that the others have elected no new one.
    private HostedScript[] Suspension()
    {
        string members = string.Join(',', _names);
        return
        [
            Incident(
                LastIsReady(), Wait(SettleSeconds), Inject(Partition, _names) with { Others = _names },
                Check("graph-lease", programs.Folder, members, $"{NodePort}"),
                Inject(Suspend, _names) with { Duration = TimeSpan.FromSeconds(SettleSeconds) },
                Check("graph-no-lease", programs.Folder, members, $"{NodePort}"), Heal(_names)),
            Backup(),
        ];
    }

    private HostedScript[] LargeCommands() =>
    [
        Setup(Start(Single), FoundSingle(), Check("graph-large", Single, $"{NodePort}", SingleCluster), Inject(Wipe, Single)),
        Backup(),
    ];

    private static HostedScript Setup(params HostedStep[] steps) => new(steps) { Phase = ScriptPhase.Setup };

    private static HostedScript Incident(params HostedStep[] steps) => new(steps) { Phase = ScriptPhase.Incident };

    private static HostedScript Jobs(params HostedStep[] steps) => new([.. steps.Select(static job => job with { Delay = BetweenJobs })]);

    private static HostedStep Wait(int seconds) => new(StepAction.Wait) { Delay = TimeSpan.FromSeconds(seconds) };

    private static HostedStep Start(string service, HostedProgram? program = null) => new(StepAction.Start, service) { Program = program };

    private static HostedStep Refused(HostedProgram program) =>
        new(StepAction.Run, Single) { Program = program, ExitCode = FailureCode, Duration = RefusalTimeout };

    private static HostedStep Stop(string service) => new(StepAction.Stop, service) { Duration = StopTimeout };

    private static HostedStep Inject(MachineFaultKind kind, params string[] services) => new(StepAction.Fault, services) { Fault = kind };

    private static HostedStep Heal(params string[] services) => new(StepAction.Heal, services);

    private static HostedStep MayFail(HostedStep job) => job with { ExitCode = null, Repeats = false };

    private static HostedStep VerifyBackup() => new(StepAction.Run, Operator) { Repeats = true };

    private HostedStep Check(params string[] arguments) => new(StepAction.Run, Probe) { Program = programs.Client(arguments) };

    private HostedStep Ready(string server) => Check("graph-ready", programs.Folder, server);

    private HostedStep LastIsReady() => Ready($"https://{_last}");

    private HostedStep Unready(string server) => Check("graph-unready", programs.Folder, server);

    private HostedProgram SingleNode(int id = 1, string cluster = SingleCluster, params string[] more) => programs.Server(
        $"--id {id} --cluster {cluster} --data /data --member {id}={Single}:{NodePort} --http [::]:80 --audit {Timing} "
            + $"--publish 0.0.0.0:{PublishPort}",
        more);

    private HostedStep Job(string arguments, int port = NodePort)
    {
        // After a move, members refer to the leader by its old address.
        IEnumerable<string> sources = (port == NodePort ? _names[..1] : _names).Select(name => $"--from {name}:{port}");
        return new(StepAction.Run, Operator) { Program = programs.TlsServer($"{arguments} {string.Join(' ', sources)}"), Repeats = true };
    }

    private HostedStep Found() => Job("init");

    private HostedStep FoundSingle() =>
        new(StepAction.Run, Operator) { Program = programs.Server($"init --from {Single}:{NodePort} --cluster {SingleCluster}") };

    private HostedStep Add(int id) => Job($"member add --id {id} --address {NameOf(id)}:{NodePort} --promote");

    /// <summary>
    /// While the last node lacks its folder, a fault that tears the log of another voter can prevent every election. If the replacement
    /// keeps failing, the health of the voters must show that cause, and the operator accepts the cuts as the manual advises.
    /// </summary>
    private HostedScript ReplaceLast()
    {
        const string Settings = "/accepted-cut.json";
        string[] voters = _names[..^1];
        HostedStep replace = Job($"member replace --id {nodes} --address {_last}:{NodePort} --time-limit 30s") with { Delay = BetweenJobs };
        return new(
        [
            replace with { ExitCode = null, EndsScriptOnSuccess = true },
            Check("graph-uncertain", programs.Folder, string.Join(',', voters)),
            new(StepAction.Run, voters) { Program = programs.Client("graph-accept-cut", programs.Folder, Settings) },
            .. Ids.SkipLast(1).Select(id => Start(NameOf(id), programs.Node(id, nodes, options: $"--config {Settings}"))),
            replace,
        ]);
    }

    private HostedScript Backup() => Jobs(Job("backup --folder /backup"), VerifyBackup());
}
