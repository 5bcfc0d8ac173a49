// All workers of a campaign share one session. Its seeds are cut into numbered blocks, which Hangfire leases to workers at least once. A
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

/// <summary>One worker of a campaign. It takes blocks of seeds from the queue until all are stored, or its time is up.</summary>
internal sealed class FleetSchedule(string id, SoakSession session, SoakState state, FleetOptions fleet) : JobActivator, IDisposable
{
    private const long BlocksPerSubjectMax = 64;
    private const long BlockSeedsMin = 25;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    // Session and state are used by the job, and by the loop that waits for the end.
    private readonly SemaphoreSlim _gate = new(1);
    private readonly Turn[] _blocks = [.. BlocksOf(id, session, fleet.Seeds)];
    private ExceptionDispatchInfo? _failure;

    /// <summary>The id of the session and its queue. Workers with another commit or other scenarios must not share blocks.</summary>
    public static string IdOf(FleetOptions fleet, string work) => $"{StableHash.Of($"{fleet.Campaign}\n{fleet.Seeds}\n{work}"):x16}";

    /// <summary>Returns whether the campaign is complete.</summary>
    public async Task<bool> RunAsync(SoakDatabase database, SoakOptions options, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var settings = new BackgroundJobServerOptions { Queues = [id], WorkerCount = 1, Activator = this };
        int stored = 0;
        using (new BackgroundJobServer(settings, Join(database, options.Revision)))
        {
            using var poll = new PeriodicTimer(PollInterval);
            while (stored < _blocks.Length && clock.Elapsed < options.Time && await poll.WaitForNextTickAsync(cancellation))
            {
                await _gate.WaitAsync(cancellation);
                try
                {
                    _failure?.Throw();
                    stored += Enumerable.Range(stored, _blocks.Length - stored).TakeWhile(block => state.HasTurn(block)).Count();
                }
                finally
                {
                    _gate.Release();
                }
            }
        }

        // What a killed worker had found and not announced.
        await session.DiagnoseAsync(cancellation);
        return stored == _blocks.Length;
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
        catch (Exception exception) when (exception is not OperationCanceledException)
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

        // What a session does once is part of its first block, and so is leased too.
        if (number == 0)
        {
            foreach (Turn repetition in session.Repetitions())
            {
                await session.RunTurnAsync((long)StableHash.Of(repetition.ToString()) | long.MinValue, repetition, cancellation);
            }

            await session.RunCanaryAsync(cancellation);
        }

        await session.RunTurnAsync(number, _blocks[number], cancellation);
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
            foreach (int number in Enumerable.Range(0, _blocks.Length))
            {
                client.Create<FleetSchedule>(worker => worker.RunBlockAsync(number, CancellationToken.None), new EnqueuedState(id));
            }

            // Last: if this worker is killed before, the next one queues all blocks again.
            state.Begin(revision);
        }

        return storage;
    }

    private static IEnumerable<Turn> BlocksOf(string id, SoakSession session, long seeds)
    {
        // Between the seeds of shards and those of changes.
        ulong first = (1UL << 61) | (StableHash.Of(id) >> 4);
        long size = Math.Max(BlockSeedsMin, (seeds + BlocksPerSubjectMax - 1) / BlocksPerSubjectMax);
        for (long done = 0; done < seeds; done += size)
        {
            foreach ((string scenario, string profile, _) in session.Subjects)
            {
                yield return new Turn(scenario, profile, first + (ulong)done) { Seeds = Math.Min(size, seeds - done) };
            }
        }
    }

    // The default scope disposes the worker after each job.
    private sealed class Scope(FleetSchedule worker) : JobActivatorScope
    {
        public override object Resolve(Type type) => worker;
    }
}
