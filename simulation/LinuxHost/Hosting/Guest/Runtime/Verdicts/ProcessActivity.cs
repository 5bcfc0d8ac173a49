using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Exceptions;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts;

/// <summary>
/// Collects what a process does during its steps, for the verdicts. The objects are examined only between steps, so that the program does
/// not notice.
/// </summary>
internal sealed class ProcessActivity
{
    private const int CompactionMin = 1024;
    private const int LatestMax = 32;

    // The task of an async method, once for each time that it ran, in that order.
    private List<(Task Method, TimeSpan At)> _runs = [];
    private int _compactAt = CompactionMin;
    private bool _hasListened;
    private bool _hasRunHost;
    private bool _observesRequests;

    /// <summary>How often async methods have been suspended for the first time, or have resumed.</summary>
    public long Resumptions { get; private set; }

    /// <summary>The exceptions that awaits have thrown in this step.</summary>
    public List<Exception> Rethrown { get; } = [];

    /// <summary>The exceptions that have left the program's code in this step.</summary>
    public List<EscapedException> Escaped { get; } = [];

    /// <summary>The exception that has ended a background service or the start of a host, if that was not a violation.</summary>
    public EscapedException? HostFailure { get; set; }

    public PooledConnections Pools { get; } = new();

    /// <summary>Whether the program has waited for the shutdown of a generic host.</summary>
    public bool HasRunHost()
    {
        Compact();
        return _hasRunHost;
    }

    /// <summary>Called on the thread that listens.</summary>
    public void ObserveRequests(HostedProcess process)
    {
        _hasListened = true;
        _observesRequests = _observesRequests || Caller.Unsimulated(() => RequestObserver.TryAttach(process.Assemblies, Escaped));
    }

    public void OnResume(Task method, TimeSpan now)
    {
        Resumptions++;
        _runs.Add((method, now));
    }

    /// <summary>Returns the tasks of the last few async methods that have run, latest first.</summary>
    public IEnumerable<Task> Latest() => _runs.TakeLast(LatestMax).Reverse().Select(static run => run.Method);

    /// <summary>The framework is compiled with runtime-async, where an exception passes an await without a rethrow.</summary>
    public void OnCreated(Exception exception) => Rethrown.Add(exception);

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
        _hasRunHost = _hasRunHost || (!_hasListened && _runs.Select(static run => run.Method.GetType())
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
        task.GenericTypeArguments is [_, var machine]
        && machine.Namespace == HostHooks.WaitForShutdown.Namespace && HostHooks.WaitForShutdown.IsPartOf(machine.Name);
}
