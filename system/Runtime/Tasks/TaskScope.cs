// The only way to start work. A scope owns the tasks and child scopes started in it; StopAsync refuses new work, cancels running work and
// waits for all of it to end. It replaces the three patterns with which the modelled database fixed its leaks: a stop channel with a wait
// group, context cancellation, and callbacks that check the stop signal first.
//
// Concurrency model: any task may call any member at any time. One lock guards the lists, and no external code runs under it. The important
// races are Run against StopAsync (a task is either refused or awaited, never lost) and StopAsync against itself (all callers wait for the
// same completion).

using System.Runtime.CompilerServices;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Time;

namespace SimGraph.Runtime.Tasks;

/// <summary>A named, nested owner of tasks. Thread-safe.</summary>
public sealed class TaskScope : IAsyncDisposable
{
    private readonly object _gate = new();
    private readonly ITaskHost _host;
    private readonly TaskScope? _parent;
    private readonly CancellationTokenSource _stopping = new();

    // Linked lists keep the order of the starts, and remove an entry in constant time.
    [LongLived(RetentionReason.RunningTasks)]
    private readonly LinkedList<ScopedTask> _tasks = [];

    [LongLived(RetentionReason.ChildScopes)]
    private readonly LinkedList<TaskScope> _children = [];

    private readonly LinkedListNode<TaskScope> _entryInParent;
    private readonly EndSignal _ended = new();
    private Exception? _firstFailure;
    private bool _closed;
    private bool _drained;

    /// <summary>Creates a root scope.</summary>
    /// <param name="host">Runs the task bodies.</param>
    /// <param name="name">Name for reports; short, dotted or dashed, without '/'.</param>
    public TaskScope(ITaskHost host, string name)
        : this(host, name, parent: null)
    {
    }

    private TaskScope(ITaskHost host, string path, TaskScope? parent)
    {
        ArgumentNullException.ThrowIfNull(host);
        ArgumentException.ThrowIfNullOrEmpty(path);
        _host = host;
        _parent = parent;
        _entryInParent = new LinkedListNode<TaskScope>(this);
        Path = path;
        Stopping = _stopping.Token;

        // The stop ends the lease, by its token. A child needs none, because its parent stops it.
        if (parent is null)
        {
            StopObserver.Current?.BeginLease($"the scope {path}", Stopping);
        }
    }

    /// <summary>How long <see cref="StopAsync()"/> waits before it reports what is still alive: 30 s.</summary>
    public static TimeSpan DefaultStopLimit { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The names of this scope's ancestors and its own, joined by '/'.</summary>
    public string Path { get; }

    /// <summary>Cancelled when the scope begins to stop.</summary>
    public CancellationToken Stopping { get; }

    /// <summary>The first exception that ended a task in this scope or a descendant; null if there was none.</summary>
    public Exception? FirstFailure
    {
        get
        {
            lock (_gate)
            {
                return _firstFailure;
            }
        }
    }

    /// <summary>Starts a task. Its token is cancelled when the scope stops, and it must then end promptly.</summary>
    /// <exception cref="ScopeStoppedException">The scope is stopping or has stopped; nothing was started.</exception>
    public ScopedTask Run(
        string name,
        Func<CancellationToken, Task> body,
        [CallerFilePath] string sourceFile = "",
        [CallerLineNumber] int sourceLine = 0)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(body);
        var task = new ScopedTask($"{Path}/{name}", sourceFile, sourceLine, _host.Clock.Elapsed(), Stopping);
        var entry = new LinkedListNode<ScopedTask>(task);
        lock (_gate)
        {
            if (_closed)
            {
                throw new ScopeStoppedException(Path, name);
            }

            _tasks.AddLast(entry);
        }

        // Outside the lock, because a host may run other work on this stack. A concurrent stop already sees the task and waits for it.
        try
        {
            _ = _host.StartAsync(task, () => RunBodyAsync(entry, body));
        }
        catch
        {
            // The body will never run, so a stop must not wait for it.
            Finished(entry);
            throw;
        }

        return task;
    }

    /// <summary>Creates a child scope, which stops when this one does.</summary>
    /// <exception cref="ScopeStoppedException">The scope is stopping or has stopped.</exception>
    public TaskScope CreateChild(string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        var child = new TaskScope(_host, $"{Path}/{name}", this);
        lock (_gate)
        {
            if (_closed)
            {
                throw new ScopeStoppedException(Path, name);
            }

            _children.AddLast(child._entryInParent);
        }

        return child;
    }

    /// <summary>Returns the live tasks of this scope and its descendants, oldest first within each scope.</summary>
    public IReadOnlyList<ScopedTask> SnapshotAlive() => [.. SnapshotListed().Where(static task => !task.Completion.IsCompleted)];

    /// <summary>Stops with the <see cref="DefaultStopLimit"/>.</summary>
    /// <exception cref="StopTimeoutException">Tasks outlived the limit; the scope stays closed and a later call waits again.</exception>
    public Task StopAsync() => StopAsync(DefaultStopLimit);

    /// <summary>
    /// Refuses new work, cancels every task and waits until all have ended. Idempotent; safe against concurrent calls and against
    /// <see cref="Run"/>. Must not be awaited by a task of the scope itself.
    /// </summary>
    /// <exception cref="StopTimeoutException">Tasks outlived <paramref name="limit"/>; the scope stays closed and a later call waits
    /// again.</exception>
    public async Task StopAsync(TimeSpan limit)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(limit, TimeSpan.Zero);
        BeginStop();

        // A pause of the entire process (SIGSTOP, a frozen container) can expire a timer while no task can run. Waiting in two halves means
        // that such a pause consumes only one, and the tasks still get the other.
        TimeSpan half = limit / 2;
        while (!await _ended.WaitAsync(_host.Clock, half) && !await _ended.WaitAsync(_host.Clock, limit - half))
        {
            List<ScopedTask> alive = SnapshotListed();
            if (alive.Count > 0)
            {
                throw new StopTimeoutException(Path, limit, alive);
            }

            // The last task ended between the timeout and the snapshot, and its signal is still on the way.
        }

        _parent?.Forget(this);
        await (StopObserver.Current?.ProlongAsync(this) ?? Task.CompletedTask);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await StopAsync();

    private async Task RunBodyAsync(LinkedListNode<ScopedTask> entry, Func<CancellationToken, Task> body)
    {
        try
        {
            await body(Stopping);
        }
        catch (OperationCanceledException) when (Stopping.IsCancellationRequested)
        {
            // The normal end of a cancelled task.
        }
#pragma warning disable CA1031 // The host decides what an unexpected exception means; none is swallowed.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            entry.Value.Failure = exception;
            RecordFailure(exception);
            _host.ReportFailure(entry.Value, exception);
        }
        finally
        {
            Finished(entry);
        }
    }

    private void RecordFailure(Exception exception)
    {
        for (TaskScope? scope = this; scope is not null; scope = scope._parent)
        {
            lock (scope._gate)
            {
                scope._firstFailure ??= exception;
            }
        }
    }

    private void BeginStop()
    {
        TaskScope[] children;
        lock (_gate)
        {
            _closed = true;
            children = [.. _children];
        }

        try
        {
            _stopping.Cancel();
        }
        catch (AggregateException exception)
        {
            // A token callback failed. Report it as a bug, but still stop the remaining tasks.
            var culprit = new ScopedTask($"{Path}/stopping-callbacks", string.Empty, 0, _host.Clock.Elapsed(), Stopping);
            RecordFailure(exception);
            _host.ReportFailure(culprit, exception);
        }

        foreach (TaskScope child in children)
        {
            child.BeginStop();
        }

        EndIfDrained();
    }

    private void Finished(LinkedListNode<ScopedTask> entry)
    {
        // First, so that the completion of every task is visible when StopAsync returns.
        entry.Value.Complete();
        lock (_gate)
        {
            _tasks.Remove(entry);
        }

        EndIfDrained();
    }

    private void Forget(TaskScope child)
    {
        lock (_gate)
        {
            if (child._entryInParent.List is not null)
            {
                _children.Remove(child._entryInParent);
            }
        }

        EndIfDrained();
    }

    private void EndIfDrained()
    {
        lock (_gate)
        {
            if (!_closed || _drained || _tasks.Count > 0 || _children.Count > 0)
            {
                return;
            }

            _drained = true;
        }

        _parent?.Forget(this);
        _ended.Set();
    }

    /// <summary>Returns the tasks that a stop waits for. A completed task stays listed until its continuations have returned.</summary>
    private List<ScopedTask> SnapshotListed()
    {
        List<ScopedTask> listed;
        TaskScope[] children;
        lock (_gate)
        {
            listed = [.. _tasks];
            children = [.. _children];
        }

        listed.AddRange(children.SelectMany(static child => child.SnapshotListed()));
        return listed;
    }
}
