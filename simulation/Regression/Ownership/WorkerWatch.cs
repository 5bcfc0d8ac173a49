using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Hosts;
using static System.Diagnostics.ThreadState;

namespace SimGraph.Regression.Ownership;

// A request may queue work, and each copy would queue it again. The WorkerGuard refuses such writes, but that may end the worker, and not
// every worker has a guard. So the copies stop as soon as a write is seen. It belongs to a worker if its services or its execution context
// are those of the host. One that belongs to no host may be a parallel test. It counts if it is repeated after a copy.

/// <summary>Notices when a worker writes to a database that is not in memory. Thread-safe.</summary>
internal sealed class WorkerWatch : IDisposable
{
    private const int IdleMillisecondsMax = 2000, PollMilliseconds = 5;

    private readonly IHostApplicationLifetime? _host;
    private readonly TestHosts _hosts;
    private readonly DatabaseEvents _events;

    // The statements of unknown writers, each with the number of copies at its first occurrence.
    private readonly ConcurrentDictionary<(string Database, string Statement), int> _unknown = [];
    private volatile string? _database;
    private int _copies;

    public WorkerWatch(IServiceProvider services, TestHosts hosts, DatabaseEvents events)
    {
        (_host, _hosts, _events) = (services.GetService<IHostApplicationLifetime>(), hosts, events);
        events.Admitted += OnCall;
        events.Written += OnWrite;
    }

    /// <summary>Throws if a worker has written. Otherwise the next copy may be sent.</summary>
    /// <param name="waits">Whether the workers first get some time for what is in their queues.</param>
    public void Check(bool waits)
    {
        long end = Environment.TickCount64 + IdleMillisecondsMax;
        for (int idlePolls = 0; waits && idlePolls < 2 && _database is null && Environment.TickCount64 < end;)
        {
            Thread.Sleep(PollMilliseconds);
            idlePolls = IsProcessIdle() ? idlePolls + 1 : 0;
        }

        if (_database is not null)
        {
            throw WorkerGuard.RefusalOf(_database);
        }

        Interlocked.Increment(ref _copies);
    }

    public void Dispose()
    {
        _events.Admitted -= OnCall;
        _events.Written -= OnWrite;
    }

    private static bool IsProcessIdle()
    {
        using var process = Process.GetCurrentProcess();
        return ThreadPool.PendingWorkItemCount == 0
            && process.Threads.Cast<ProcessThread>().Count(static thread => thread.ThreadState is Running or Ready) <= 1;
    }

    private static IHostApplicationLifetime? HostOf(DatabaseCall call)
    {
        try
        {
            return call.Context?.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()?.ApplicationServiceProvider
                ?.GetService<IHostApplicationLifetime>();
        }
        catch (ObjectDisposedException)
        {
            return null;
        }
    }

    private void OnCall(DatabaseCall call)
    {
        if (call.FindDurableWrite() is not { } write)
        {
            return;
        }

        int copies = Volatile.Read(ref _copies);
        bool isOfWorker = (HostOf(call) ?? _hosts.Current.Value) is { } host
            ? host == _host
            : _unknown.GetOrAdd((call.Database, write.Text), copies) < copies;
        if (isOfWorker)
        {
            _database ??= call.Dialect.NameOf(call.Connection);
        }
    }

    private void OnWrite(DriverWrite write)
    {
        if (_hosts.Current.Value == _host)
        {
            _database ??= write.Database;
        }
    }
}
