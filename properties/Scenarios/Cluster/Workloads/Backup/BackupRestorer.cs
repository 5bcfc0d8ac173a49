// Restores every backup to several indexes and compares the state with that of the cluster's members at the same index. Then, after a power
// loss, starts a new cluster from one of the restores and writes to it.

using System.Collections.Immutable;
using System.Globalization;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Backup;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

internal sealed class BackupRestorer(World world, BackupKeeper keeper, BackupPlan plan, CommitChecker commits, ClusterPlan cluster)
{
    private const string NewCluster = "restored";
    private const int FirstPort = 7100;
    private readonly List<Attempt> _attempts = [];
    private int _restores;
    private RestoreOptions? _newCluster;

    /// <summary>True once the new cluster has accepted a write.</summary>
    public bool IsDone { get; private set; }

    public bool HasAttempts => _attempts.Count > 0;

    public async Task RestoreAsync(IPlatform platform, CancellationToken stop)
    {
        Random random = platform.Random.Get("backup.restore");
        for (int folder = 0; folder < keeper.Folders.Count; folder++)
        {
            await keeper.CheckAsync(platform, folder, stop);
            if (await platform.Disk.ExistsAsync($"{keeper.Folders[folder]}/backup.manifest", stop))
            {
                await RestoreAllAsync(platform, keeper.Folders[folder], random, stop);
            }
        }

        StateMachineOptions trial = plan.RestoredState("trial");
        BackupSummary newest = await BackupVerification.VerifyRestoreAsync(platform, platform.Disk, keeper.Folders[^1], trial, stop);
        _newCluster = await RestoreAsync(platform, keeper.Folders[^1], Draw(random, newest), plan.NewMembers, stop);
    }

    /// <summary>Restores the newest backup while the machine has faults, as often as the plan allows.</summary>
    public async Task RestoreUnderFaultsAsync(IPlatform platform, CancellationToken stop)
    {
        if (_attempts.Count >= plan.RestoresUnderFaults)
        {
            return;
        }

        try
        {
            await AttemptAsync(platform, stop);
        }
        catch (Exception exception) when (DiskFailures.Explain(exception))
        {
            world.Count("backup.disk-failures");
        }
    }

    /// <summary>Starts a restore that may be interrupted.</summary>
    public async Task AttemptAsync(IPlatform platform, CancellationToken stop)
    {
        var attempt = new Attempt(OptionsFor(keeper.End, members: 1));
        _attempts.Add(attempt);
        try
        {
            await BackupRestore.RestoreAsync(platform, platform.Disk, keeper.Folders[^1], attempt.Options, stop);
            attempt.HasSucceeded = true;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            world.Count("backup.restores-cancelled");
        }
    }

    public async Task CheckAttemptsAsync(IPlatform platform, CancellationToken stop)
    {
        foreach (Attempt attempt in _attempts)
        {
            await CheckAsync(platform, attempt, stop);
        }
    }

    /// <summary>
    /// Checks that a node either refuses the result of an interrupted restore or finds it complete. An empty folder is that of a new node.
    /// </summary>
    private async Task CheckAsync(IPlatform platform, Attempt attempt, CancellationToken stop)
    {
        ReplicaOptions options = Options(attempt.Options, new NodeId(1));
        bool isEmpty = (await platform.Disk.ListAsync(options.State.Tree.Folder, stop)).Count == 0;
        if (isEmpty && !attempt.HasSucceeded)
        {
            return;
        }

        ulong index = attempt.Options.Index!.Value;
        var replica = new ReplicaNode(platform, options, new StartCheck(this, index, commits.At(index).Digest));
        try
        {
            await replica.StartAsync(stop);
            await platform.Clock.DelayAsync(options.HeartbeatInterval, stop);
        }
        catch (RecoveryException exception) when (exception.Message.Contains("restore", StringComparison.Ordinal))
        {
            world.Count("backup.unfinished-restores-refused");
            if (attempt.HasSucceeded)
            {
                Fail("backup.restore-lost", $"the restore to {index} succeeded, but a node refuses its folder: {exception.Message}");
            }
        }
        finally
        {
            await replica.StopAsync();
        }
    }

    private RestoreOptions OptionsFor(ulong index, int members) => new()
    {
        ClusterId = NewCluster,
        Folder = $"restore-{++_restores}",
        Index = index,
        Members = Enumerable.Range(1, members).ToImmutableSortedDictionary(
            static number => new NodeId(number), number => new NetworkAddress(keeper.Machine.Name, FirstPort + number)),
        Priorities = Enumerable.Range(1, plan.RestoresOtherLayout ? members : 0).ToImmutableSortedDictionary(
            static number => new NodeId(number), static number => (byte)number),
        LogDirectory = plan.RestoresOtherLayout ? "journal" : "log",
        State = plan.RestoredState("state"),
    };

    private async Task RestoreAllAsync(IPlatform platform, string folder, Random random, CancellationToken stop)
    {
        BackupSummary backup = await BackupVerification.DescribeAsync(platform.Disk, folder, stop);
        var indexes = new SortedSet<ulong> { backup.Base.Index, backup.End.Index };
        for (int i = 0; i < plan.Indexes; i++)
        {
            indexes.Add(Draw(random, backup));
        }

        foreach (ulong index in indexes)
        {
            await RestoreAsync(platform, folder, index, members: 1, stop);
        }
    }

    private async Task<RestoreOptions?> RestoreAsync(IPlatform platform, string folder, ulong index, int members, CancellationToken stop)
    {
        RestoreOptions options = OptionsFor(index, members);
        try
        {
            RestoreSummary restored = await BackupRestore.RestoreAsync(platform, platform.Disk, folder, options, stop);
            (ulong term, UInt128? digest) = commits.At(index);
            world.Count("backup.restored");
            if (restored.Position.Index != index || restored.Position.Term != term || (digest is not null && restored.Digest != digest))
            {
                Fail("backup.restored-something-else", string.Create(
                    CultureInfo.InvariantCulture,
                    $"{folder} restored to {index} is at {restored.Position} with digest {restored.Digest:x}; the cluster was of term "
                        + $"{term} with digest {digest:x}"));
            }

            return options;
        }
        catch (BackupException exception)
        {
            Fail("backup.not-restored", $"{folder} to {index}: {exception.Message}");
            return null;
        }
    }

    public async Task StartAsync(IPlatform platform, CancellationToken stop)
    {
        RestoreOptions restored = _newCluster!;
        ulong index = restored.Index!.Value;
        var check = new StartCheck(this, index, commits.At(index).Digest);
        List<ReplicaNode> nodes = [.. restored.Members.Keys.Select(node => new ReplicaNode(platform, Options(restored, node), check))];
        foreach (ReplicaNode node in nodes)
        {
            await node.StartAsync(stop);
        }

        var client = new GraphClient(platform, new ClientOptions { Addresses = [.. restored.Members.Values], ClusterId = NewCluster });
        try
        {
            GraphOutcome outcome = await client.WriteAsync(
                new GraphCommand(new CreateNode(LabelSet.Of("after"), PropertyMap.Empty)), stop);
            ulong written = outcome.Results[0].Element.Value;
            ReplicaStatus status = nodes[0].Status;
            if (!outcome.IsApplied || written == 0
                || !restored.Members.Keys.SequenceEqual(status.Membership!.Voters.Select(static voter => voter.Id))
                || status.Membership.Voters.Any(voter => voter.Priority != restored.Priorities.GetValueOrDefault(voter.Id)))
            {
                Fail("backup.new-cluster", $"the cluster restored to {index} answers {outcome}, and its members are {status.Membership}");
            }

            await ConvergeAsync(platform, nodes, stop);
            world.Count("backup.clusters-started");
            IsDone = true;
        }
        finally
        {
            await client.StopAsync();
            foreach (ReplicaNode node in nodes)
            {
                await node.StopAsync();
            }
        }
    }

    private static async Task ConvergeAsync(IPlatform platform, List<ReplicaNode> nodes, CancellationToken stop)
    {
        while (nodes.Any(node => node.Status.AppliedIndex < nodes.Max(static other => other.Status.CommitIndex)))
        {
            await platform.Clock.DelayAsync(TimeSpan.FromMilliseconds(50), stop);
        }
    }

    private ReplicaOptions Options(RestoreOptions restored, NodeId node) => new()
    {
        Self = node,
        Members = restored.Members,
        ClusterId = NewCluster,
        HeartbeatInterval = cluster.HeartbeatInterval,
        ElectionTimeout = cluster.ElectionTimeout,
        LogDirectory = $"{restored.FolderOf(node)}/{restored.LogDirectory}",
        State = new StateMachineOptions { Tree = new LsmOptions { Folder = $"{restored.FolderOf(node)}/state" } },
    };

    private static ulong Draw(Random random, BackupSummary backup) =>
        backup.Base.Index + (ulong)random.NextInt64((long)(backup.End.Index - backup.Base.Index) + 1);

    private void Fail(string check, string what) => world.Fail(ViolationClass.Safety, check, what);

    /// <summary>A restore that a fault may have interrupted.</summary>
    private sealed class Attempt(RestoreOptions options)
    {
        public RestoreOptions Options => options;

        public bool HasSucceeded { get; set; }
    }

    /// <summary>A node must find the restored state on its disk.</summary>
    private sealed class StartCheck(BackupRestorer restorer, ulong index, UInt128? digest) : ReplicaTap(inner: null)
    {
        public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
            if (state.AppliedIndex != index || (digest is not null && state.Digest != digest) || last.Index != index + 1)
            {
                restorer.Fail("backup.restore-lost", $"restored to {index}, a node has the state at {state.Applied}, log end {last}");
            }
        }
    }
}
