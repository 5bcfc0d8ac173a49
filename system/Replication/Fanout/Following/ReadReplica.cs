// The lifecycle of a read replica. It is not a member: it never votes or acknowledges, and holds only committed entries. Its state is its
// own tree; after a restart it continues from the tree's contents and requests the rest.
//
// Lifecycle: Start once; Stop any number of times from anywhere. An internal failure faults Completion; StopAsync must still be called.

using System.Buffers;
using Microsoft.Extensions.Logging;
using SimGraph.Replication.Folder;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Follows the committed entries of a cluster and answers queries from its own copy of the state. Thread-safe.</summary>
#pragma warning disable CA1001 // StopAsync ends its lifetime; the token source holds no timer and no handle.
public sealed class ReadReplica
#pragma warning restore CA1001
{
    private readonly IPlatform _platform;
    private readonly ReadReplicaOptions _options;
    private readonly IReadReplicaObserver? _observer;
    private readonly ILogger _logger;
    private readonly Mailbox<FollowInput> _inbox;
    private readonly PublishedFollowStatus _published = new();
    private readonly TaskScope _scope;
    private readonly TaskScope _work;
    private readonly AsyncLock _lifecycle = new();
    private readonly CancellationTokenSource _stopRequested = new();
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private DataFolder? _folder;
    private volatile ReplicatedStateMachine? _machine;
    private FollowStore? _store;
    private bool _started;

    /// <param name="platform">Clock, disk, messaging and tasks.</param>
    /// <param name="options">Validated here.</param>
    /// <param name="observer">Observes the applied entries.</param>
    /// <exception cref="ArgumentException">The options are invalid.</exception>
    public ReadReplica(IPlatform platform, ReadReplicaOptions options, IReadReplicaObserver? observer = null)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _options = options;
        _observer = observer;
        _logger = platform.Logging.CreateLogger("SimGraph.Replication.Fanout");
        _inbox = new Mailbox<FollowInput>(options.InboxMax);
        _scope = new TaskScope(platform.Tasks, "read-replica");
        _work = _scope.CreateChild("work");
    }

    /// <summary>Completes when the replica has stopped; faults at once if an internal error ends it.</summary>
    public Task Completion => _completion.Task;

    public ReadReplicaStatus Status => _published.Read();

    /// <summary>
    /// The applied graph, to be read through snapshots; null unless the replica is running. Read this property again for each snapshot,
    /// because a state received from a member replaces the graph.
    /// </summary>
    public GraphStore? Graph => Completion.IsCompleted ? null : _machine?.Graph;

    /// <summary>Opens the state and begins to follow. Leaves nothing open when it fails.</summary>
    /// <exception cref="InvalidOperationException">The replica was already started.</exception>
    /// <exception cref="OperationCanceledException">
    /// The token was cancelled, or the replica was stopped before or during the call.
    /// </exception>
    /// <exception cref="DataFolderException">The data folder is in use, or belongs to a node or to another cluster.</exception>
    /// <exception cref="LsmException">The tree is damaged, or the disk failed.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_stopRequested.IsCancellationRequested)
        {
            throw new OperationCanceledException(
                $"read replica {_options.Name} is stopped; make a new one to start again", _stopRequested.Token);
        }

        using var linked = new LinkedCancellation(cancellationToken, _stopRequested.Token);
        using AsyncLock.Holder turn = await _lifecycle.EnterAsync(linked.Token);
        linked.Token.ThrowIfCancellationRequested();
        if (_started)
        {
            throw new InvalidOperationException($"read replica {_options.Name} was started before; make a new one to start again");
        }

        _started = true;
        try
        {
            _folder = await DataFolder.OpenAsync(
                _platform, DiskPath.DirectoryOf(_options.State.Tree.Folder), _options.ClusterId, node: 0, linked.Token);
            _machine = await ReplicatedStateMachine.OpenAsync(_platform, _scope, _options.EffectiveState, linked.Token);
            _observer?.Started(_machine);
            _store = new FollowStore(_machine, _options, _work, _observer, _logger);
            var loop = new FollowLoop(_platform, _options, _store, _inbox, _work, _published, _logger);
            _published.Show(_machine, 0);
            FanoutLog.ReplicaStarted(_logger, _options.Name, _machine.AppliedIndex);
            _work.Run("loop", token => LoopAsync(loop, token));
            _work.Run("tick", TickAsync);
        }
        catch (Exception exception)
        {
            // Cancellation is not an error, so the replica ends as it does for any stop.
            if (exception is not OperationCanceledException)
            {
                Fault(exception);
            }

            await CloseAsync();
            throw;
        }
    }

    /// <summary>Answers a query from the currently applied state, which may lag the cluster.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The replica is not running.</exception>
    public async Task<ReplicaAnswer> AskAsync(GraphQuery query, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(query);
        var encoded = new ArrayBufferWriter<byte>();
        query.Encode(encoded);
        var pending = new ReplicaQuery(encoded.WrittenMemory);
        using TokenSubscription subscription = cancellationToken.Subscribe(
            static (state, token) => ((ReplicaQuery)state!).Answer.TrySetCanceled(token), pending);
        if (!await _inbox.PostAsync(new FollowInput(default, IsControl: false, 0, pending), cancellationToken))
        {
            throw new ObjectDisposedException(nameof(ReadReplica), "the read replica is not running");
        }

        return await pending.Answer.Task;
    }

    /// <summary>
    /// Ends every task, fails waiting queries, and closes every handle. Idempotent and thread-safe. All callers wait for the same shutdown.
    /// </summary>
    /// <exception cref="StopTimeoutException">
    /// The shutdown did not finish within <see cref="ReadReplicaOptions.StopBound"/>; a later call waits again.
    /// </exception>
    public async Task StopAsync()
    {
        _stopRequested.Cancel();
        using AsyncLock.Holder turn = await _lifecycle.TryEnterAsync(_platform.Clock, _options.CloseBound)
            ?? throw new StopTimeoutException(_scope.Path, _options.CloseBound, _scope.SnapshotAlive());
        await CloseAsync();
        _completion.TrySetResult();
    }

    private async Task LoopAsync(FollowLoop loop, CancellationToken cancellationToken)
    {
        try
        {
            await loop.RunAsync(cancellationToken);
        }
        catch (LsmClosedException) when (cancellationToken.IsCancellationRequested)
        {
            // The disk was unresponsive for so long that the stop has already closed the state, which refuses the loop's next operation.
        }
        catch (Exception exception) when (exception is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            FanoutLog.ReplicaFatal(_logger, _options.Name, exception);
            Fault(exception);
            if (!DeviceFailure.Is(exception))
            {
                // A device failure is expected in operation. Anything else is a bug, and must reach the task host.
                throw;
            }
        }
        finally
        {
            _inbox.Close();
            RefuseQueries();
        }
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await _platform.Clock.DelayAsync(_options.TickInterval, cancellationToken);
            _inbox.TryPost(default);
        }
    }

    private void RefuseQueries()
    {
        while (_inbox.TryReceive(out FollowInput input))
        {
            input.Query?.RefuseIfUnanswered();
        }
    }

    private async Task CloseAsync()
    {
        _inbox.Close();
        StopTimeoutException? late = await TryStopAsync(_work.StopAsync(_options.StopLimit));
        RefuseQueries();
        if (late is null && !Completion.IsFaulted && _store is { } store)
        {
            await store.FlushLastAsync(_platform.Clock);
        }

        _store = null;
        if (_machine is { } machine)
        {
            late = await TryStopAsync(machine.StopAsync()) ?? late;
        }

        late = await TryStopAsync(_scope.StopAsync(_options.StopLimit)) ?? late;
        if (late is not null)
        {
            throw late;
        }

        if (_folder is { } held)
        {
            _folder = null;
            await held.DisposeAsync();
        }
    }

    // A part that does not stop in time must not keep the others from being closed.
    private static async Task<StopTimeoutException?> TryStopAsync(Task stopping)
    {
        try
        {
            await stopping;
            return null;
        }
        catch (StopTimeoutException exception)
        {
            return exception;
        }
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
