// An operator error: a node's data folder is replaced with an older copy, so the cluster keeps its UID, and reuses indexes and terms.
// Writes, restarts, compactions, copies, rollbacks and backups follow each other in a random order, on a machine without faults.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Backup.Files;
using SimGraph.Replication.Backup.Restoring;
using SimGraph.Replication.Client;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Backup;

/// <summary>Checks that a backup always stays whole, and is continued exactly if its last state is in the history of the cluster.</summary>
internal sealed class RolledBackCluster(Machine machine) : ReplicaTap(inner: null)
{
    private const string Name = "rolled-back";
    private const int Lives = 6;

    private readonly NetworkAddress _address = new(machine.Name, 7220);
    private ImmutableSortedDictionary<ulong, State> _history = ImmutableSortedDictionary<ulong, State>.Empty;
    private IPlatform _platform = null!;
    private Random _random = null!;
    private int _folders;
    private int _backups;

    /// <summary>The last backup before the latest rollback. Its end is hardest to tell from the new history.</summary>
    private int? _abandoned;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _platform = platform;
        _random = platform.Random.Get("backup.rolled-back");
        string folder = NewFolder();
        (string Folder, ImmutableSortedDictionary<ulong, State> History)? copy = null;
        for (int life = 0; life < Lives; life++)
        {
            await ServeAsync(folder, stop);
            if (copy is null)
            {
                copy = (await CopyAsync(folder, stop), _history);
            }
            else if (_random.Next(2) == 0)
            {
                (folder, _history) = (await CopyAsync(copy.Value.Folder, stop), copy.Value.History);
                _abandoned = _backups - 1;
            }
        }
    }

    public override void Applied(LogEntry entry, ReplicatedStateMachine state) =>
        _history = _history.SetItem(entry.Index, new State(entry.Term, state.Digest));

    private string NewFolder() => $"node-{++_folders}";

    private async Task<string> CopyAsync(string from, CancellationToken stop)
    {
        string to = NewFolder();
        await OneNodeCluster.CopyAsync(_platform.Disk, from, to, stop);
        return to;
    }

    private Task ServeAsync(string folder, CancellationToken stop)
    {
        var cluster = new OneNodeCluster(Name, _address);
        ReplicaOptions options = cluster.OptionsIn(folder);
        options = options with
        {
            FlushEntries = _random.Next(4) == 0 ? 4 : 1000,
            AppendBytesMax = _random.Next(2) == 0 ? 4 << 10 : 1 << 20,

            // A small memtable is flushed while the log still has its entries. After a restart, the node then lacks their digests.
            State = new() { Tree = options.State.Tree with { MemtableBytes = _random.Next(2) == 0 ? 8 << 10 : 4 << 20 } },
        };
        return cluster.ServeAsync(_platform, new ReplicaNode(_platform, options, this), async client =>
        {
            await client.ReadAsync(new CountNodes(), stop);
            await (_abandoned is { } abandoned ? ContinueAsync($"backup-{abandoned}", stop) : Task.CompletedTask);
            for (int steps = 1 + _random.Next(4); steps > 0; steps--)
            {
                bool continues = _backups > 0 && _random.Next(2) == 0;
                await (continues ? ContinueAsync($"backup-{_random.Next(_backups)}", stop) : WriteAsync(client, 1 + _random.Next(8), stop));
            }

            await new BackupTaker(_platform, OptionsFor($"backup-{_backups++}")).TakeAsync(stop);
        }, stop);
    }

    private async Task WriteAsync(GraphClient client, int count, CancellationToken stop)
    {
        for (int i = 0; i < count; i++)
        {
            PropertyMap text = PropertyMap.Of(("text", PropertyValue.From($"{_random.Next()}".PadRight(2_000))));
            await client.WriteAsync(new GraphCommand(new CreateNode(LabelSet.Of(Name), text)), stop);
        }
    }

    /// <summary>Some lists have a member that is down.</summary>
    private BackupOptions OptionsFor(string folder) => new()
    {
        Addresses = _random.Next(2) == 0 ? [_address] : [_address, _address with { Port = _address.Port + 1 }],
        ClusterId = Name,
        Folder = folder,
        AllowsStale = _random.Next(4) == 0,
        AttemptsMax = 2,
    };

    private async Task ContinueAsync(string folder, CancellationToken stop)
    {
        BackupOptions options = OptionsFor(folder);
        var taker = new BackupTaker(_platform, options);
        bool isSameHistory = await EndsInHistoryAsync(folder, stop);
        BackupException? refusal = null;
        try
        {
            await (_random.Next(2) == 0 && !options.AllowsStale
                ? BackupKeeper.FollowForAsync(_platform, taker, 10 * options.FollowInterval, stop) : taker.ContinueAsync(stop));
        }
        catch (BackupException exception)
        {
            refusal = exception;
        }

        if (refusal is BackupGapException gap && !gap.Unavailable.SequenceEqual(options.Addresses.Remove(_address)))
        {
            Fail("backup.false-gap", $"the members that did not answer may have the entries, but the backup reports: {gap.Message}");
        }
        else if (refusal is null && !isSameHistory)
        {
            Fail("backup.other-history-accepted", $"{folder} was continued, although the cluster has never had its last state");
        }
        else if (refusal is not (null or BackupGapException) && isSameHistory)
        {
            Fail("backup.own-history-refused", refusal.Message);
        }
        else if (await EndsInHistoryAsync(folder, stop) != isSameHistory)
        {
            Fail("backup.histories-mixed", $"{folder} has changed from one history to another");
        }

        machine.World.Count(refusal is null ? "backup.continued" : "backup.other-cluster-refused");
    }

    private async Task<bool> EndsInHistoryAsync(string folder, CancellationToken stop)
    {
        var files = new BackupFolder(_platform.Disk, folder);
        try
        {
            var reader = new BackupReader(files, await files.LoadAsync(stop));
            RestoredState end = await TrialRestore.RunAsync(_platform, reader, new() { Tree = new() { Folder = "checked" } }, stop);
            return _history.TryGetValue(end.Position.Index, out State had) && had == new State(end.Position.Term, end.Digest);
        }
        catch (BackupException exception)
        {
            Fail("backup.not-restored", $"{folder}: {exception.Message}");
            return false;
        }
    }

    private void Fail(string check, string message) => machine.World.Fail(
        ViolationClass.Safety, check, message, "only equal digests show that a member has the history of a backup.");

    private readonly record struct State(ulong Term, UInt128 Digest);
}
