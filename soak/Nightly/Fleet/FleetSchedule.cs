// All workers of a campaign share one session. Its work is cut into numbered blocks, which Hangfire leases to workers at least once. A
// block is stored as the turn with its number, which is a primary key: so it counts exactly once.

using System.Diagnostics;
using System.Runtime.ExceptionServices;
using Hangfire;
using Hangfire.PostgreSql;
using Hangfire.PostgreSql.Factories;
using Hangfire.States;
using SimGraph.Simulation.Choices;
using SimGraph.Soak.Nightly.State;

namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>One worker of a campaign. It takes blocks from the queue until all are stored, or its time is up.</summary>
internal sealed class FleetSchedule(string id, SoakSession session, SoakState state, FleetOptions fleet, IFleetWork work)
    : JobActivator, IDisposable
{
    private const long BlocksPerSubjectMax = 64;
    private const long BlockSeedsMin = 25;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    // At most this long after the end of the time, a running block is cancelled, and returns to the queue.
    private static readonly TimeSpan GraceTime = TimeSpan.FromSeconds(30);

    // Session and state are used by the job, and by the loop that waits for the end.
    private readonly SemaphoreSlim _gate = new(1);
    private ExceptionDispatchInfo? _failure;

    /// <summary>The id of the session and its queue. Workers with another commit or other scenarios must not share blocks.</summary>
    public static string IdOf(FleetOptions fleet, string work) => $"{StableHash.Of($"{fleet.Campaign}\n{fleet.Seeds}\n{work}"):x16}";

    /// <summary>Divides the seeds of a campaign.</summary>
    public static IEnumerable<(ulong First, long Count)> RangesOf(string id, long seeds)
    {
        // Between the seeds of shards and those of changes.
        ulong first = (1UL << 61) | (StableHash.Of(id) >> 4);
        long size = Math.Max(BlockSeedsMin, (seeds + BlocksPerSubjectMax - 1) / BlocksPerSubjectMax);
        for (long done = 0; done < seeds; done += size)
        {
            yield return (first + (ulong)done, Math.Min(size, seeds - done));
        }
    }

    /// <summary>Returns whether the campaign is complete.</summary>
    public async Task<bool> RunAsync(SoakDatabase database, SoakOptions options, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var settings = new BackgroundJobServerOptions { Queues = [id], WorkerCount = 1, Activator = this };
        int stored = 0;
        using (new BackgroundJobServer(settings, Join(database, options.Revision)))
        {
            using var poll = new PeriodicTimer(PollInterval);
            while (stored < work.Blocks && clock.Elapsed < options.Time && await poll.WaitForNextTickAsync(cancellation))
            {
                if (!await _gate.WaitAsync(GraceTime, cancellation))
                {
                    continue;
                }

                try
                {
                    _failure?.Throw();
                    stored += Enumerable.Range(stored, work.Blocks - stored).TakeWhile(block => state.HasTurn(block)).Count();
                }
                finally
                {
                    _gate.Release();
                }
            }
        }

        // What a killed worker had found and not announced.
        await session.DiagnoseAsync(cancellation);
        return stored == work.Blocks;
    }

    /// <summary>The job. When its token is cancelled, Hangfire puts it back into the queue.</summary>
    public async Task RunBlockAsync(int number, CancellationToken cancellation)
    {
        await _gate.WaitAsync(cancellation);
        try
        {
            await ExploreAsync(number, cancellation);
            return;
        }
        catch (Exception exception) when (exception is not OperationCanceledException || !cancellation.IsCancellationRequested)
        {
            _failure = ExceptionDispatchInfo.Capture(exception);
        }
        finally
        {
            _gate.Release();
        }

        // This worker has failed, not the block: it waits for its shutdown, and another one takes the block.
        await Task.Delay(Timeout.InfiniteTimeSpan, cancellation);
    }

    public override JobActivatorScope BeginScope(JobActivatorContext context) => new Scope(this);

    public void Dispose() => _gate.Dispose();

    private async Task ExploreAsync(int number, CancellationToken cancellation)
    {
        if (state.HasTurn(number))
        {
            return;
        }

        await work.RunAsync(number, cancellation);
        await session.DiagnoseAsync(cancellation);
    }

    private PostgreSqlStorage Join(SoakDatabase database, string revision)
    {
        var settings = new PostgreSqlStorageOptions
        {
            SchemaName = "simgraph_queue",
            QueuePollInterval = PollInterval,
            InvisibilityTimeout = fleet.Lease,
            UseSlidingInvisibilityTimeout = true,

            // With long polling, workers can miss jobs for good.
            EnableLongPolling = false,
        };
        using IDisposable filling = database.Lock("queue");
        var storage = new PostgreSqlStorage(new NpgsqlConnectionFactory(fleet.ConnectionString, settings), settings);
        if (!state.HasBegun)
        {
            var client = new BackgroundJobClient(storage);
            foreach (int number in Enumerable.Range(0, work.Blocks))
            {
                client.Create<FleetSchedule>(worker => worker.RunBlockAsync(number, CancellationToken.None), new EnqueuedState(id));
            }

            // Last: if this worker is killed before, the next one queues all blocks again.
            state.Begin(revision);
        }

        return storage;
    }

    // The default scope disposes the worker after each job.
    private sealed class Scope(FleetSchedule worker) : JobActivatorScope
    {
        public override object Resolve(Type type) => worker;
    }
}
