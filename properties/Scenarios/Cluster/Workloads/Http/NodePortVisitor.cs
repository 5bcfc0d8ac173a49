// The role that each request needs is deliberately repeated here, as in HttpRoleCheck. The log is the final judge of the writes: it must
// have none that a credential did not permit, and none without its audit line.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Http;
using SimGraph.Replication.Access;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Taking;
using SimGraph.Replication.Client;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>A client that bypasses HTTP: it uses the nodes' own ports, with a token of each role, a wrong credential, or none.</summary>
internal sealed class NodePortVisitor : IMachineProgram
{
    public const string Name = "visitor";

    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);
    private static readonly MemberKey OtherKey = MemberKey.Parse("the-secret-of-some-other-cluster", "other.key", isOptional: true);

    private readonly HttpPlan _plan;
    private readonly ClusterUnderTest _cluster;
    private readonly Dictionary<string, (int Number, string Role)> _writes = [];
    private int _writesBeforeLoss;

    public NodePortVisitor(Machine machine, HttpPlan plan, ClusterUnderTest cluster)
    {
        (Machine, _plan, _cluster) = (machine, plan, cluster);
        cluster.DiskLost += () => _writesBeforeLoss = _writes.Count;
    }

    public Machine Machine { get; }

    private World World => Machine.World;

    public void Boot() => Machine.Boot(RunAsync);

    /// <summary>Call it after all audit logs have been read.</summary>
    public void CheckLog(HttpAuditCheck audit)
    {
        for (ulong index = 1; index <= _cluster.Commits.Newest; index++)
        {
            if (_cluster.Model.ChangeAt(index)?.Command.Operations is not [CreateNode { Labels: [var label] }]
                || !_writes.TryGetValue(label, out (int Number, string Role) write))
            {
                continue;
            }

            World.Count("http.node-port-writes");
            Require(write.Role, "write", $"entry {index} has applied a write");
            if (!audit.HasCommand(_plan.NeedsTokens ? HttpTokens.OwnerOf(Name, write.Role) : null, label)
                && !Exemptions.AuditLogLost.AppliesIf(write.Number < _writesBeforeLoss, World))
            {
                World.Fail(ViolationClass.Safety, "http.change-unaudited", $"entry {index} came through a node's port, but has no line");
            }
        }
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("workload");
        while (await platform.Clock.TryDelayAsync(PauseMax * random.NextDouble(), stop))
        {
            string role = HttpTokens.Roles[random.Next(HttpTokens.Roles.Length)];
            Credential? credential = role != HttpTokens.Roles[0] ? Credential.FromToken(HttpTokens.TokenOf(Name, role))
                : random.GetItems([null, Credential.FromToken("guessed"), OtherKey, OtherKey.ForAuditedChanges()], 1)[0];

            // Without tokens, nothing tells a member from a client that claims to be one.
            await VisitAsync(_plan.NeedsTokens ? credential?.PresentedOn(platform) ?? platform : platform, role, random, stop);
        }
    }

    private async Task VisitAsync(IPlatform platform, string role, Random random, CancellationToken stop)
    {
        ClientOptions options = _cluster.Client with { Credential = null, OperationLimit = Patience, Waiting = null };
        var client = new GraphClient(platform, options);
        var administrator = new ClusterAdministrator(platform, options);
        ClusterNode node = _cluster.Nodes[random.Next(_cluster.Nodes.Count)];
        (string needed, string what, Func<Task> ask) = random.Next(_plan.NeedsTokens ? 7 : 1) switch
        {
            1 => ("read", "a query was answered", () => client.ReadAsync(new GetNode(default), stop)),
            2 => ("read", "the members were listed", () => administrator.DescribeAsync(stop)),
            3 => ("read", "a backup was served", () => ReadBackupAsync(platform, node.Options.Address, stop)),
            4 => ("operate", "a member was removed", () => administrator.RemoveAsync(new NodeId(99), stop)),
            5 => ("member", "a stranger was accepted as a peer", () => ConnectAsPeerAsync(platform, node.Options.Address, stop)),
            _ => ("write", "a write was acknowledged", (Func<Task>)(() => WriteAsync(client, role, stop))),
        };
        try
        {
            await ask();
            Require(role, needed, what);
        }
        catch (Exception exception) when (exception is RequestRefusedException or OutcomeUnknownException or BackupException
            or SourceFailedException or OperationCanceledException || ConnectionFailure.IsExpected(exception))
        {
            bool isDenied = exception.Message.Contains(Claimant.Denied, StringComparison.Ordinal);
            World.Count("http.node-port-denials", isDenied ? 1 : 0);
            if (isDenied && Permits(role, needed))
            {
                World.Fail(ViolationClass.Safety, "http.role-misjudged", $"'{role}' includes '{needed}', but {exception.Message}");
            }
        }
        finally
        {
            await client.StopAsync();
            await administrator.StopAsync();
        }
    }

    private Task<GraphOutcome> WriteAsync(GraphClient client, string role, CancellationToken stop)
    {
        string label = $"{Name}-{_writes.Count}";
        _writes.Add(label, (_writes.Count, role));
        return client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of(label), PropertyMap.Empty)), stop);
    }

    private static async Task ReadBackupAsync(IPlatform platform, NetworkAddress address, CancellationToken stop)
    {
        var options = new BackupOptions { Addresses = [address], ClusterId = ClusterUnderTest.ClusterId, RequestLimit = Patience };
        await using BackupSource source = await BackupSource.ConnectAsync(platform, options, address, stop);
        await source.RecallAsync(1, stop);
    }

    private static async Task ConnectAsPeerAsync(IPlatform platform, NetworkAddress address, CancellationToken stop)
    {
        var hello = new HandshakeRequest(
            HandshakeRequest.CurrentVersion, HandshakeRole.Peer, From: 99, To: 0, ClusterUnderTest.ClusterId, $"{Name}:1");
        DialledConnection dialled = await DialledConnection.DialAsync(
            platform, address, hello, new DialLimits(Patience, Patience, FrameFormat.HandshakePayloadMax), stop);
        dialled.Connection.Abort();
        await dialled.Connection.DisposeAsync();
    }

    private bool Permits(string role, string needed) =>
        !_plan.NeedsTokens || (HttpTokens.Roles.Contains(needed) && HttpTokens.RefusalOf(role, needed) == 0);

    private void Require(string role, string needed, string what)
    {
        if (!Permits(role, needed))
        {
            World.Fail(ViolationClass.Safety, "http.node-port-open", $"{what} at a node's port for the role '{role}', not '{needed}'");
        }
    }
}
