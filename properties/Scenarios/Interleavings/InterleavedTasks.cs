using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Properties.Interleavings;

/// <summary>Runs the tasks of a program and reports its checks.</summary>
internal sealed class InterleavedTasks(IPlatform platform, string name) : IAsyncDisposable
{
    /// <summary>In virtual time, which advances only when no task can run: a task that has not ended by then never will.</summary>
    private static readonly TimeSpan StuckTimeout = TimeSpan.FromMinutes(1);

    private readonly TaskScope _scope = new(platform.Tasks, name);
    private readonly EndSignal _ended = new();
    private readonly List<string> _alive = [];

    /// <summary>Told what has gone wrong before the probe fails, whose own message has only a name.</summary>
    public Action<string>? Failing { get; init; }

    /// <summary>Starts a task; it does not run before the caller waits.</summary>
    public void Run(string task, Func<Task> body)
    {
        _alive.Add(task);
        _scope.Run(task, async _ =>
        {
            await body();
            _alive.Remove(task);
            if (_alive.Count == 0)
            {
                _ended.Set();
            }
        });
    }

    public void Check(bool holds) => Check(holds, "This order of the tasks gives a wrong result.");

    /// <summary>Waits for all tasks, and fails the check if they do not end.</summary>
    public async Task JoinAsync()
    {
        bool haveEnded = await _ended.WaitAsync(platform.Clock, StuckTimeout);
        Check(haveEnded, $"These tasks wait forever: {string.Join(", ", _alive)}.");
    }

    /// <summary>Yields the given number of times.</summary>
    public static async Task StepsAsync(int steps)
    {
        for (int i = 0; i < steps; i++)
        {
            await Task.Yield();
        }
    }

    public async ValueTask DisposeAsync() => await _scope.StopAsync();

    private void Check(bool holds, string problem)
    {
        if (!holds)
        {
            Failing?.Invoke(problem);
        }

        platform.Probes.Always(holds, $"interleavings.{name}");
    }
}
