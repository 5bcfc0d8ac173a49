using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Primitives;

/// <summary>Wraps a task host. It records reported failures and can refuse to start a task.</summary>
internal sealed class RecordingHost(ITaskHost host) : ITaskHost
{
    private readonly List<(string Path, Exception Failure)> _reports = [];

    public TimeProvider Clock => host.Clock;

    /// <summary>The reported failures, with the paths of their tasks.</summary>
    public IReadOnlyList<(string Path, Exception Failure)> Reports => _reports;

    /// <summary>If set, the next start throws this exception instead of starting the task.</summary>
    public PlannedException? RefusesNext { get; set; }

    public Task StartAsync(ScopedTask task, Func<Task> body)
    {
        if (RefusesNext is { } refusal)
        {
            RefusesNext = null;
            throw refusal;
        }

        return host.StartAsync(task, body);
    }

    public void ReportFailure(ScopedTask task, Exception exception) => _reports.Add((task.Path, exception));
}
