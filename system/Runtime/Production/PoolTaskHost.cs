using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Runtime.Production;

/// <summary>Runs task bodies on the thread pool and tracks the live ones.</summary>
public sealed partial class PoolTaskHost(TimeProvider clock, ILogger logger) : ITaskHost
{
    private const int ThreadsMin = 8;
    private readonly ConcurrentDictionary<ScopedTask, bool> _alive = new();

    /// <inheritdoc/>
    public TimeProvider Clock { get; } = clock;

    /// <summary>
    /// Raises the thread pool's minimum to eight threads, even on a small machine. Each file read or flush blocks a thread, and beyond one
    /// thread per core the pool adds threads only after half a second. Programs that run nodes call this once at startup.
    /// </summary>
    public static void ReserveThreads()
    {
        ThreadPool.GetMinThreads(out int workers, out int ports);
        ThreadPool.SetMinThreads(Math.Max(workers, ThreadsMin), ports);
    }

    /// <summary>The number of live tasks in all scopes.</summary>
    public int AliveCount => _alive.Count;

    /// <summary>Returns the live tasks, in no particular order.</summary>
    public IReadOnlyList<ScopedTask> SnapshotAlive() => [.. _alive.Keys];

    /// <inheritdoc/>
    public Task StartAsync(ScopedTask task, Func<Task> body)
    {
        _alive.TryAdd(task, true);
        return Task.Run(async () =>
        {
            try
            {
                await body();
            }
            finally
            {
                _alive.TryRemove(task, out _);
            }
        });
    }

    /// <inheritdoc/>
    public void ReportFailure(ScopedTask task, Exception exception) => LogTaskFailed(logger, task, exception);

    [LoggerMessage(EventId = 1001, Level = LogLevel.Error, Message = "Task {Task} failed")]
    private static partial void LogTaskFailed(ILogger logger, ScopedTask task, Exception exception);
}
