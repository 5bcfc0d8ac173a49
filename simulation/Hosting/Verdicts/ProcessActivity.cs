using System.Runtime.CompilerServices;
using SimGraph.Hosting.Processes;

namespace SimGraph.Hosting.Verdicts;

/// <summary>
/// Collects what a process does during its steps, for the verdicts. The objects are examined only between steps, so that the program does
/// not notice.
/// </summary>
internal sealed class ProcessActivity
{
    private const int CompactionMin = 1024;

    // The default time that a generic host may take to shut down.
    private static readonly TimeSpan RecentTime = TimeSpan.FromSeconds(30);

    // The task of an async method, once for each time that it ran, in that order.
    private List<(Task Method, TimeSpan At)> _runs = [];
    private int _compactAt = CompactionMin;
    private TimeSpan? _lastError;
    private bool _hasRunHost;
    private bool _observesRequests;

    /// <summary>How often async methods have been suspended for the first time, or have resumed.</summary>
    public long Resumptions { get; private set; }

    public bool HasListened { get; private set; }

    /// <summary>The exceptions that awaits have thrown in this step.</summary>
    public List<Exception> Rethrown { get; } = [];

    /// <summary>The exceptions that have left the program's code in this step.</summary>
    public List<EscapedException> Escaped { get; } = [];

    /// <summary>The exception with which a background service has ended, if that was not a violation.</summary>
    public EscapedException? BackgroundFailure { get; set; }

    public PooledConnections Pools { get; } = new();

    /// <summary>Whether the program has listened for connections, or has waited for the shutdown of a generic host.</summary>
    public bool IsServer
    {
        get
        {
            Compact();
            return HasListened || _hasRunHost;
        }
    }

    /// <summary>Called on the thread that listens.</summary>
    public void OnListen(HostedProcess process)
    {
        HasListened = true;
        _observesRequests = _observesRequests || SystemCalls.Unsimulated(() => RequestObserver.TryAttach(process.Assemblies, Escaped));
    }

    /// <summary>Notes that the program has seen an error or a timeout that a fault can cause.</summary>
    public void OnError(TimeSpan now) => _lastError = now;

    public bool HasRecentError(TimeSpan now) => now - _lastError <= RecentTime;

    public void OnResume(Task method, TimeSpan now)
    {
        Resumptions++;
        _runs.Add((method, now));
    }

    public void OnRethrow(Exception exception)
    {
        if (!Rethrown.Contains(exception))
        {
            Rethrown.Add(exception);
        }
    }

    public void EndStep()
    {
        if (_runs.Count >= _compactAt)
        {
            Compact();
        }
    }

    /// <summary>Returns the task of each suspended async method, and when it last ran.</summary>
    public IReadOnlyList<(Task Method, TimeSpan At)> Suspended()
    {
        Compact();
        return _runs;
    }

    // Identifies tasks by their addresses, because a hash code or an id would stay with the task, where the program can see it. Nothing is
    // allocated while the addresses are read, so the collector does not move the tasks.
    private void Compact()
    {
        _hasRunHost = _hasRunHost || (!HasListened && _runs.Select(static run => run.Method.GetType())
            .DistinctBy(static type => type.TypeHandle.Value).Any(IsWaitForShutdown));
        _runs.RemoveAll(static run => run.Method.IsCompleted);
        nint[] addresses = new nint[_runs.Count];
        for (int i = 0; i < addresses.Length; i++)
        {
            Task method = _runs[i].Method;
            addresses[i] = Unsafe.As<Task, nint>(ref method);
        }

        _runs = [.. Enumerable.Range(0, addresses.Length).Reverse().DistinctBy(i => addresses[i]).Reverse().Select(i => _runs[i])];
        _compactAt = CompactionMin + (2 * _runs.Count);
    }

    private static bool IsWaitForShutdown(Type task) =>
        task.GenericTypeArguments is [_, { Namespace: "Microsoft.Extensions.Hosting" } method]
        && method.Name.StartsWith("<WaitForShutdownAsync>", StringComparison.Ordinal);
}
