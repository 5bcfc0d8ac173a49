// An operator replaces a cluster with another one of the same name, while a read replica and two clients stay configured for it.
// The second log has the same indexes and terms as the first, and is shorter, equally long or longer. Everything runs in one process, on
// a machine without faults.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>Checks that a read replica holds the graph of one cluster, and is ready only if that is the cluster that it follows.</summary>
internal sealed class ReplacedCluster(Machine machine) : IReadReplicaObserver
{
    private const string Name = "replaced";
    private const string First = "first/node-1";
    private const string Second = "second/node-1";
    private const int FirstPort = 7300;
    private const int OtherPort = 7310;
    private const int UnknownPort = 7320;
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly HashSet<(LogPosition, UInt128)> _existed = [];
    private IPlatform _platform = null!;
    private Random _random = null!;
    private Replacement _kind;
    private (LogPosition, UInt128) _newest;
    private (LogPosition, UInt128) _copy;
    private ReadReplica? _replica;
    private ReplicaNode? _node;
    private ulong _lastCreated;

    private enum Replacement
    {
        Founded,
        Restored,
        RolledBack,
    }

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _platform = platform;
        _random = platform.Random.Get("fanout.replaced");
        _kind = (Replacement)_random.Next(3);
        int port = _random.Next(3) == 0 ? OtherPort : FirstPort;
        int writes = 3 + _random.Next(10);
        var forwarder = new ForwardingClient(
            platform, new ForwardingOptions { Name = "f", Targets = [new(At(FirstPort + 3), At(FirstPort + 2))], ReplyLimit = Interval });
        var oldClient = new GraphClient(platform, Named(Name).Client);
        try
        {
            await PrepareAsync(stop);
            await StartReplicaAsync(port, stop);
            ClusterUid first = default;
            await ServeAsync(First, Name, FirstPort, async _ =>
            {
                // The first session gets the same id in the second cluster, and about as many writes.
                bool isForwarderFirst = _random.Next(2) == 0;
                await WriteAsync(isForwarderFirst ? forwarder.WriteAsync : oldClient.WriteAsync, writes, stop);
                await WriteAsync(isForwarderFirst ? oldClient.WriteAsync : forwarder.WriteAsync, 1, stop);
                first = _node!.Cluster;
                await UntilAsync(() => _copy == _newest, "fanout.no-convergence", "does not catch up with the first cluster", stop);
            }, stop);
            await (_random.Next(2) == 0 ? StartReplicaAsync(port, stop) : Task.CompletedTask);
            if (_random.Next(2) == 0)
            {
                // The second cluster passes the replica unseen, and forgets the digests of those entries at its restart.
                await ServeAsync(Second, Name, UnknownPort, client => WriteAsync(client.WriteAsync, 2 * writes, stop), stop);
            }

            await ServeAsync(Second, Name, port, async client =>
            {
                await WriteAsync(client.WriteAsync, writes + _random.Next(-2, 3), stop);
                await RequireVerdictAsync(stop);
                await (port == FirstPort ? WriteAsOldClientAsync(forwarder.WriteAsync, first, stop) : Task.CompletedTask);
                await WriteAsOldClientAsync(oldClient.WriteAsync, first, stop);
                await WriteAsync(client.WriteAsync, writes, stop);
                await RequireVerdictAsync(stop);
            }, stop);
        }
        finally
        {
            await forwarder.StopAsync();
            await oldClient.StopAsync();
            await (_replica?.StopAsync() ?? Task.CompletedTask);
        }
    }

    public void Started(ReplicatedStateMachine state) => _copy = (state.Applied, state.Digest);

    public void Applied(LogEntry entry, ReplicatedStateMachine state) => StateInstalled(state.Applied, state);

    public void StateInstalled(LogPosition position, ReplicatedStateMachine state)
    {
        _copy = (position, state.Digest);
        if (!_existed.Contains(_copy))
        {
            Fail("fanout.histories-mixed", $"the read replica has a graph at entry {position} that neither cluster has ever had");
        }
    }

    /// <summary>Gives both clusters a common past, unless the second is founded on an empty folder.</summary>
    private async Task PrepareAsync(CancellationToken stop)
    {
        if (_kind == Replacement.RolledBack)
        {
            await ServeAsync(First, Name, FirstPort, client => WriteAsync(client.WriteAsync, 2, stop), stop);
            await OneNodeCluster.CopyAsync(_platform.Disk, First, Second, stop);
        }
        else if (_kind == Replacement.Restored)
        {
            await ServeAsync("origin", "origin", FirstPort, async client =>
            {
                await WriteAsync(client.WriteAsync, 2, stop);
                await new BackupTaker(_platform, new BackupOptions { Addresses = [At(FirstPort)], ClusterId = "origin" }).TakeAsync(stop);
            }, stop);
            foreach (string folder in (string[])["first", "second"])
            {
                var options = new RestoreOptions { ClusterId = Name, Members = Named(Name).Members, Folder = folder };
                await BackupRestore.RestoreAsync(_platform, _platform.Disk, "backup", options, stop);
            }
        }
    }

    /// <summary>Runs a cluster of one node during some work. It publishes on the three ports after <paramref name="port"/>.</summary>
    private Task ServeAsync(string folder, string name, int port, Func<GraphClient, Task> work, CancellationToken stop)
    {
        OneNodeCluster cluster = Named(name);
        var publisher = new CommittedPublisher(_platform, new PublisherOptions
        {
            PublishAddress = At(port + 1),
            ControlAddress = At(port + 2),
            ForwardAddress = At(port + 3),
            Cluster = cluster.Client,
            BeatInterval = Interval,
        });
        ReplicaOptions options = cluster.OptionsIn(folder) with { FlushEntries = _random.Next(2) == 0 ? 4 : 1000 };
        _node = new ReplicaNode(_platform, options, publisher.Tap(new StateWatch(this)));
        _lastCreated = 0;
        return cluster.ServeAsync(_platform, _node, async client =>
        {
            try
            {
                await publisher.StartAsync(_node, stop);
                await work(client);
            }
            finally
            {
                await publisher.StopAsync();
            }
        }, stop);
    }

    private async Task StartReplicaAsync(int secondPort, CancellationToken stop)
    {
        await (_replica?.StopAsync() ?? Task.CompletedTask);
        var options = new ReadReplicaOptions
        {
            Name = "r",
            ClusterId = Name,
            Sources = [.. new[] { FirstPort, secondPort }.Distinct().Select(port => new FanoutSource(At(port + 1), At(port + 2)))],
            FlushEntries = 2,
            ReportInterval = Interval,

            // With the longer limit, the sockets reconnect to the second cluster before the replica notices any silence.
            SilenceLimit = Interval * (_random.Next(2) == 0 ? 3 : 25),
            State = new() { Tree = new() { Folder = "replica/state" } },
        };
        _replica = new ReadReplica(_platform, options, this);
        await _replica.StartAsync(stop);
    }

    private async Task WriteAsync(Func<GraphCommand, CancellationToken, Task<GraphOutcome>> write, int count, CancellationToken stop)
    {
        for (int written = 0; written < count;)
        {
            try
            {
                var create = new CreateNode(LabelSet.Of($"label-{_random.Next()}"), PropertyMap.Empty);
                ulong created = (await write(new GraphCommand(create), stop)).Results[0].Element.Value;
                if (created <= _lastCreated)
                {
                    Fail("fanout.answer-of-another-write", $"a write reports the new node {created}, which an earlier write has created");
                }

                _lastCreated = created;
                written++;
            }
            catch (OutcomeUnknownException) when (!stop.IsCancellationRequested)
            {
                // A forward was lost while the sockets reconnected, and then its session turned out to be gone.
            }
        }
    }

    /// <summary>A client of the first cluster is refused by another one. After a rollback, it is still the same cluster.</summary>
    private async Task WriteAsOldClientAsync(
        Func<GraphCommand, CancellationToken, Task<GraphOutcome>> write, ClusterUid first, CancellationToken stop)
    {
        try
        {
            await WriteAsync(write, 1, stop);
            if (_node!.Cluster != first)
            {
                Fail("fanout.write-into-other-cluster", $"a client of cluster {first} has written into cluster {_node.Cluster}");
            }
        }
        catch (RequestRefusedException refusal)
            when (_node!.Cluster != first && refusal.Message.Contains("create a new client", StringComparison.Ordinal))
        {
            machine.World.Count("fanout.other-cluster-refused-by-client");
        }
    }

    private Task RequireVerdictAsync(CancellationToken stop) => UntilAsync(
        () => _copy == _newest || _replica!.Status is { Conflict: not null, Health: ReplicaHealth.None },
        "fanout.other-cluster-unnoticed", "neither has the graph of the second cluster nor reports a conflict", stop);

    private async Task UntilAsync(Func<bool> holds, string check, string problem, CancellationToken stop)
    {
        for (TimeSpan waited = TimeSpan.Zero; !holds() && waited < Timeout; waited += Interval)
        {
            await _platform.Clock.DelayAsync(Interval, stop);
        }

        if (!holds())
        {
            Fail(check, $"the read replica {problem}: {_replica!.Status}");
        }
    }

    private NetworkAddress At(int port) => new(machine.Name, port);

    private OneNodeCluster Named(string name) => new(name, At(FirstPort));

    private void Fail(string check, string message) => machine.World.Fail(
        ViolationClass.Safety, check, message, "a consumer of the log checks the cluster's identity and the term, not only the index.");

    private sealed class StateWatch(ReplacedCluster owner) : ReplicaTap(inner: null)
    {
        private readonly Dictionary<ulong, ulong> _numberings = [];

        public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state) => Reached(state);

        public override void Applied(LogEntry entry, ReplicatedStateMachine state)
        {
            Reached(state);

            // After a rollback, the cluster has the same UID. Then two clients may share a session, as long as neither loses a write.
            if (owner._kind != Replacement.RolledBack && entry.Kind == LogEntryKind.Command
                && ClientCommand.Decode(entry.Payload) is { Kind: ClientCommandKind.Write } write
                && !_numberings.TryAdd(write.Session, write.Request >> 32) && _numberings[write.Session] != write.Request >> 32)
            {
                owner.Fail("fanout.session-of-other-cluster", $"entry {entry.Index} is of a second client in session {write.Session}");
            }
        }

        private void Reached(ReplicatedStateMachine state)
        {
            owner._newest = (state.Applied, state.Digest);
            owner._existed.Add(owner._newest);
        }
    }
}
