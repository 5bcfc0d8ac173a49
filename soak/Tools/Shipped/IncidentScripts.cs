using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Services;
using static SimGraph.Soak.Tools.Shipped.ShippedPrograms;

namespace SimGraph.Soak.Tools.Shipped;

/// <summary>The steps of each <see cref="IncidentKind"/>, and the operator's jobs that follow them under random faults.</summary>
internal sealed class IncidentScripts(ShippedPrograms programs, int nodes)
{
    /// <summary>The id of the node that is removed. It is not the first node, which publishes to the read replica.</summary>
    public const int Removed = 2;

    /// <summary>A cluster of one node without TLS, for simple checks. It ends before the other nodes start.</summary>
    public const string Single = "single";

    public const string UnknownHost = "unresolvable";

    private const string SingleCluster = "other";
    private const string Operator = "operator";
    private const string Probe = "probe";

    // Long enough for an election, and for the leader to record the data folder of each member.
    private const int SettleSeconds = 6;

    // Half of the default grace period of Kubernetes.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan RefusalTimeout = TimeSpan.FromSeconds(5);

    private readonly int[] _ids = [.. Enumerable.Range(1, nodes)];
    private readonly string _last = NameOf(nodes);

    public ServicePlan Of(IncidentKind incident) => incident switch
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

    private ServicePlan Membership() => new()
    {
        Jobs =
        [
            Job($"member add --id {nodes} --address {_last}:{NodePort} --promote"),
            Backup(),

            // These cannot be repeated: the node may be gone after a timeout, and the log may no longer reach back to the backup.
            Job($"member remove --id {Removed}") with { MustSucceed = false },
            Job("backup --folder /backup --continue") with { MustSucceed = false },
            VerifyBackup(),
        ],
    };

    private ServicePlan WipedDisk()
    {
        // The largest minority. If the number of nodes is odd, the vote of the wiped node would make it a majority.
        int[] lagging = _ids[^((nodes + 1) / 2)..^1];
        int[] current = _ids[..^(lagging.Length + 1)];
        return new ServicePlan
        {
            Incident =
            [
                Wait(SettleSeconds), .. Each(lagging, CutOff), Wait(SettleSeconds),
                .. Each(current, CutOff), Wipe(_last), StartNode(nodes),
                .. Each(lagging, Heal), Wait(2 * SettleSeconds), .. Each(current, Heal),
            ],
            Jobs = [ReplaceLast()],
        };
    }

    private ServicePlan StaleFolder() => new()
    {
        Setup = [.. _ids.Select(StartNode), Ready($"https://{_last}"), Wait(SettleSeconds), Stop(_last), .. Each(_ids[..^1], Wipe)],
        Incident = [Unready($"https://{_last}"), Wipe(_last), Start(programs.Node(nodes, founders: 0))],
        Jobs = [ReplaceLast()],
    };

    private ServicePlan NewAddresses()
    {
        const int Port = NodePort + 1;
        return new ServicePlan
        {
            Incident = [Wait(SettleSeconds), .. _ids.Select(id => Start(programs.Node(id, nodes, Port))), Ready($"https://{_last}")],
            Jobs = [.. _ids.Select(id => Job($"member move --id {id} --address {NameOf(id)}:{Port}", Port))],
        };
    }

    private ServicePlan BadDns() => new()
    {
        Setup =
        [
            Start(programs.ReadReplica(UnknownHost)), Wait(SettleSeconds), Stop(Replica),
            .. Each(_ids, static node => Inject(node, SystemCallFault.DeadAddress)),
        ],
        Incident =
        [
            Ready($"https://{_last}"), .. Each(_ids, Heal),
            Inject(_last, SystemCallFault.DnsStall), StartNode(nodes), Wait(SettleSeconds), Stop(_last), Heal(_last),
        ],
        Jobs = [Backup(), VerifyBackup()],
    };

    private ServicePlan WrongStarts() => new()
    {
        Setup =
        [
            Start(SingleNode()), Wait(SettleSeconds),
            Refused(SingleNode(id: 2)), Refused(SingleNode(cluster: "third")),
            Inject(Single, SystemCallFault.StatError), Refused(SingleNode()), Heal(Single),

            // No refused start may have damaged the folder.
            Start(SingleNode()), Ready($"http://{Single}"),
            Start(programs.ReadReplica(Single)), Unready($"https://{Replica}"), Stop(Replica), Stop(Single),
        ],
        Jobs = [Backup(), VerifyBackup()],
    };

    private ServicePlan BadClients() => new()
    {
        Setup =
        [
            Start(SingleNode()), Wait(SettleSeconds),
            Check("graph-http", Single), Check("graph-stall", Single, $"{PublishPort}", string.Empty),
            Start(programs.Client(Probe, "graph-stall", Single, "80", "GET /cou")), Wait(1), Stop(Single),
            Inject(Single, SystemCallFault.OutputStall), Start(SingleNode(more: ["--config", programs.RequestLog])), Wait(SettleSeconds),
            Check("graph-flood", Single), Wipe(Single),
        ],
        Jobs = [Backup(), VerifyBackup()],
    };

    // The script does not know the leader, so it suspends all members. The leader cannot tell that the others have elected no new one.
    private ServicePlan Suspension()
    {
        string members = string.Join(',', _ids.Select(NameOf));
        return new ServicePlan
        {
            Incident =
            [
                Wait(SettleSeconds), new(ScriptStepKind.Partition, members), Check("graph-lease", programs.Folder, members, $"{NodePort}"),
                .. Each(_ids, Suspend), Wait(SettleSeconds), .. Each(_ids, Heal),
                Check("graph-no-lease", programs.Folder, members, $"{NodePort}"), new(ScriptStepKind.HealNetwork, string.Empty),
            ],
            Jobs = [Backup(), VerifyBackup()],
        };
    }

    private ServicePlan LargeCommands() => new()
    {
        Setup = [Start(SingleNode()), Wait(SettleSeconds), Check("graph-large", Single, $"{NodePort}", SingleCluster), Wipe(Single)],
        Jobs = [Backup(), VerifyBackup()],
    };

    private static IEnumerable<ScriptStep> Each(int[] ids, Func<string, ScriptStep> step) => ids.Select(NameOf).Select(step);

    private static ScriptStep Wait(int seconds) => new(ScriptStepKind.Wait, string.Empty, TimeSpan.FromSeconds(seconds));

    private static ScriptStep Start(string command) => new(ScriptStepKind.Start, command);

    private static ScriptStep Refused(string command) => new(ScriptStepKind.ExpectRefusal, command, RefusalTimeout);

    private static ScriptStep Stop(string machine) => new(ScriptStepKind.Stop, machine, StopTimeout);

    private static ScriptStep Wipe(string machine) => new(ScriptStepKind.Wipe, machine);

    private static ScriptStep CutOff(string machine) => new(ScriptStepKind.CutOff, machine);

    private static ScriptStep Suspend(string machine) => new(ScriptStepKind.Suspend, machine);

    private static ScriptStep Inject(string machine, SystemCallFault fault) => new(ScriptStepKind.Inject, machine, Fault: fault);

    private static ScriptStep Heal(string machine) => new(ScriptStepKind.Heal, machine);

    private ScriptStep StartNode(int id) => Start(programs.Node(id, nodes));

    private ScriptStep Check(params string[] arguments) => new(ScriptStepKind.Run, programs.Client(Probe, arguments));

    private ScriptStep Ready(string server) => Check("graph-ready", programs.Folder, server);

    private ScriptStep Unready(string server) => Check("graph-unready", programs.Folder, server);

    private string SingleNode(int id = 1, string cluster = SingleCluster, params string[] more) => programs.Server(
        Single,
        $"--id {id} --cluster {cluster} --data /data --member {id}={Single}:{NodePort} --http [::]:80 --audit {Timing} "
            + $"--publish 0.0.0.0:{PublishPort}",
        more);

    private OperatorJob Job(string arguments, int port = NodePort)
    {
        // After a move, members refer to the leader by its old address.
        IEnumerable<string> sources = (port == NodePort ? [1] : _ids).Select(id => $"--from {NameOf(id)}:{port}");
        return new OperatorJob(programs.TlsServer(Operator, $"{arguments} {string.Join(' ', sources)}"), MustSucceed: true);
    }

    private OperatorJob ReplaceLast() => Job($"member replace --id {nodes} --address {_last}:{NodePort}");

    private OperatorJob Backup() => Job("backup --folder /backup");

    private OperatorJob VerifyBackup() => new(programs.Server(Operator, "verify-backup --folder /backup"), MustSucceed: true);
}
