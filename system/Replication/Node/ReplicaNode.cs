// One node of a cluster, from opening its files to closing them.
//
// Lifecycle: Start once, Stop any number of times from anywhere, even before or during Start; a stopped node stays stopped. Both run under
// one lock, and Stop first cancels a Start in progress. One object holds everything that Start opened, so that a failed Start and a Stop
// close the same things in the same order: a leader hands over, new requests are refused, the loop ends and answers pending ones, clients
// receive their responses, peers are disconnected, and the log is flushed last.
//
// Fault model: ReplicaLoop lists the internal failures that end a node. After one, nothing more is acknowledged, Completion faults, and
// StopAsync must still be called to release the remaining resources.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Access;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Peers;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;

namespace SimGraph.Replication.Node;

/// <summary>A replica: consensus, log, state machine, peers and clients. Thread-safe.</summary>
#pragma warning disable CA1001 // StopAsync ends its lifetime; the token source holds no timer and no handle.
public sealed class ReplicaNode
#pragma warning restore CA1001
{
    private readonly IReplicaObserver? _observer;
    private readonly ILogger _logger;
    private readonly AsyncLock _lifecycle = new();
    private readonly CancellationTokenSource _stopRequested = new();
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile RunningReplica? _running;
    private IPlatform _platform;
    private ReplicaOptions _options;
    private DataFolder? _folder;
    private bool _started;

    /// <param name="platform">Clock, disk, network and tasks.</param>
    /// <param name="options">Validated here.</param>
    /// <param name="observer">Observes the node's decisions.</param>
    /// <exception cref="ArgumentException">The options are invalid.</exception>
    public ReplicaNode(IPlatform platform, ReplicaOptions options, IReplicaObserver? observer = null)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _options = options;
        _observer = observer;
        _logger = platform.Logging.CreateLogger("SimGraph.Replication");
    }

    /// <summary>Completes when the node has stopped; faults at once if an internal error ends it.</summary>
    public Task Completion => _completion.Task;

    /// <summary>The node's current status; default values before it runs.</summary>
    public ReplicaStatus Status => _running?.ReadStatus() ?? new ReplicaStatus { Self = _options.Self };

    /// <summary>
    /// The graph as this node has applied it, to be read through snapshots; it may lag the cluster. Null before the node runs. Read this
    /// property again for each snapshot, because a state received from a leader replaces the graph.
    /// </summary>
    public GraphStore? Graph => _running?.Graph;

    /// <summary>The UID of the node's cluster; the default value until the node runs and a committed entry has established it.</summary>
    public ClusterUid Cluster => _running?.Cluster ?? default;

    /// <summary>
    /// The members that discovery has found, and their liveness as this node sees it; null without discovery, or before it has started. For
    /// tools only: safety does not depend on it.
    /// </summary>
    public MemberSnapshot? Found => _running?.Found;

    /// <summary>
    /// Locks the data folder until this node has stopped. <see cref="StartAsync"/> also does this; a host that keeps its own files in the
    /// folder calls this method first.
    /// </summary>
    /// <exception cref="InvalidOperationException">The folder was already taken.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the node was stopped before or during the call.</exception>
    /// <exception cref="DataFolderException">The folder is in use, or belongs to another node or cluster.</exception>
    /// <exception cref="RecoveryException">The folder was restored for another cluster, or its restore did not complete.</exception>
    public async Task TakeFolderAsync(CancellationToken cancellationToken)
    {
        using var linked = new LinkedCancellation(cancellationToken, _stopRequested.Token);
        using AsyncLock.Holder turn = await _lifecycle.EnterAsync(linked.Token);
        linked.Token.ThrowIfCancellationRequested();
        _folder = _folder is null ? await OpenFolderAsync(linked.Token)
            : throw new InvalidOperationException($"node {_options.Self.Value} has already taken its data folder");
    }

    /// <summary>
    /// Tells this node to found a cluster as soon as a majority of its members runs, as
    /// <see cref="Client.ClusterAdministrator.FoundAsync"/> does from outside. It has no effect if the folder or a member that answers
    /// belongs to a cluster. Call it before the start, and only when a person asks for a new cluster: after the loss of a disk, it may
    /// found a second one.
    /// </summary>
    /// <param name="until">Withdraws the order.</param>
    /// <returns>This node.</returns>
    public ReplicaNode TellToFound(CancellationToken until = default)
    {
        Invariant.Check(!_started, "a node is told to found a cluster before it starts");
        _options = _options with { FoundsUntil = until };
        return this;
    }

    /// <summary>Recovers and begins to take part. Leaves nothing open when it fails.</summary>
    /// <exception cref="InvalidOperationException">The node was already started.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled, or the node was stopped before or during the call.</exception>
    /// <exception cref="Storage.Log.LogCorruptException">The log is damaged.</exception>
    /// <exception cref="Storage.Log.WriteAheadLogException">The disk failed.</exception>
    /// <exception cref="DataFolderException">The folder is in use, belongs to another node or cluster, or has lost a part of its
    /// content.</exception>
    /// <exception cref="RecoveryException">Log and state do not belong together, or a restore made the folder for another cluster or did
    /// not complete.</exception>
    /// <exception cref="BootCounterException">Discovery's boot counter is damaged.</exception>
    /// <exception cref="Runtime.Network.NetworkException">The node cannot listen on the address.</exception>
    /// <exception cref="StopTimeoutException">The start ended early, and closing took too long; call <see cref="StopAsync"/>.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_stopRequested.IsCancellationRequested)
        {
            throw new OperationCanceledException(
                $"node {_options.Self.Value} is stopped; make a new ReplicaNode to start again", _stopRequested.Token);
        }

        using var linked = new LinkedCancellation(cancellationToken, _stopRequested.Token);
        using AsyncLock.Holder turn = await _lifecycle.EnterAsync(linked.Token);
        linked.Token.ThrowIfCancellationRequested();
        if (_started)
        {
            throw new InvalidOperationException($"node {_options.Self.Value} was started before; make a new ReplicaNode to start again");
        }

        _started = true;
        bool isTakenByHost = _folder is not null;
        RunningReplica? running = null;
        try
        {
            _folder ??= await OpenFolderAsync(linked.Token);
            var scope = new TaskScope(_platform.Tasks, $"replica-{_options.Self.Value}");
            running = new RunningReplica(_platform, _options, _folder, scope, _observer, _logger, Fail);
            _running = running;
            await running.OpenAsync(linked.Token);
        }
        catch (Exception exception)
        {
            // Cancellation is not an error, so the node ends as it does for any stop.
            if (exception is not OperationCanceledException)
            {
                Fault(exception);
            }

            if (running is not null)
            {
                await running.CloseAsync();
            }

            if (!isTakenByHost)
            {
                await ReleaseFolderAsync();
            }

            throw;
        }

        running.Begin();
    }

    /// <summary>
    /// Hands the leadership over, refuses new requests, answers pending ones, ends every task, flushes the log and closes every handle.
    /// Idempotent, and safe to call at any time from anywhere except the node's own observer. All callers wait for the same shutdown.
    /// </summary>
    /// <exception cref="StopTimeoutException">
    /// The shutdown did not finish within <see cref="ReplicaOptions.StopBound"/>; a later call waits again.
    /// </exception>
    public async Task StopAsync()
    {
        _stopRequested.Cancel();
        using AsyncLock.Holder turn = await _lifecycle.TryEnterAsync(_platform.Clock, _options.CloseBound)
            ?? throw new StopTimeoutException($"replica-{_options.Self.Value}", _options.CloseBound, []);
        RunningReplica? running = _running;
        if (running is not null && !running.IsClosed)
        {
            await running.CloseAsync();
            ReplicationLog.Stopped(_logger, _options.Self);
        }

        await ReleaseFolderAsync();
        _completion.TrySetResult();
    }

    /// <summary>
    /// Queues an inspection of the log and the state. False if the node is not running, in which case the inspection never runs.
    /// </summary>
    internal async Task<bool> InspectAsync(ReplicaInspection inspection, CancellationToken cancellationToken)
    {
        RunningReplica? running = _running;
        return running is not null && await running.InspectAsync(inspection, cancellationToken);
    }

    /// <summary>Waits until <see cref="Graph"/> has this entry. One caller at a time, and only after the node has started.</summary>
    internal Task WaitUntilAppliedAsync(ulong index, CancellationToken cancellationToken) =>
        _running!.WaitUntilAppliedAsync(index, cancellationToken);

    /// <summary>The connections that this node has accepted, and whose tasks have not ended.</summary>
    internal InboundConnection[] ListAccepted() => _running?.ListAccepted() ?? [];

    /// <summary>The memory for the large frames of client connections; null until the port is open.</summary>
    internal MemoryBudget? ClientMemory => _running?.ClientMemory;

    /// <summary>Puts the node's ports under a guard, and makes it present the guard's key. Call it before the start.</summary>
    internal void Protect(IPortGuard guard)
    {
        Invariant.Check(!_started, "a node is protected before it opens its ports");
        _options = _options with { Guard = guard };
        _platform = guard.Key.PresentedOn(_platform);
    }

    private Task<DataFolder> OpenFolderAsync(CancellationToken cancellationToken) =>
        DataFolder.OpenAsync(
            _platform, DiskPath.DirectoryOf(_options.LogDirectory), _options.ClusterId, _options.Self.Value, cancellationToken);

    private async ValueTask ReleaseFolderAsync()
    {
        if (_folder is { } held)
        {
            _folder = null;
            await held.DisposeAsync();
        }
    }

    private void Fail(Exception exception)
    {
        ReplicationLog.Fatal(_logger, _options.Self, exception);
        Fault(exception);
    }

    private void Fault(Exception exception)
    {
        if (_completion.TrySetException(exception))
        {
            // Mark the exception as observed, so that callers need not await Completion.
            _ = _completion.Task.Exception;
        }
    }
}
