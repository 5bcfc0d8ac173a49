using System.Runtime.CompilerServices;
using SimGraph.Properties.Storage.Graph;
using SimGraph.Query;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Queries;

/// <summary>The state that the tasks of a run share: the graph and its model, the current pool and feed, and violation reporting.</summary>
internal sealed class QueryMachine(World world, IPlatform platform, QueryPlan plan, LoggedGraph graph)
{
    /// <summary>Far longer than any call takes, even on a disk that occasionally stalls.</summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan LingerTime = TimeSpan.FromSeconds(20);

    private readonly Dictionary<ulong, GraphPicture> _pictures = [];

    public World World => world;

    public IPlatform Platform => platform;

    public QueryPlan Plan => plan;

    public LoggedGraph Graph => graph;

    public PoolHost Pools { get; set; } = null!;

    public FeedHost Feeds { get; set; } = null!;

    public NearestRecall Recall { get; } = new(wantedMin: 50, floor: 0.8);

    /// <summary>An index that finds too few nodes falls back to a full scan. That hides a broken search for more than one.</summary>
    public NearestRecall RecallOfOne { get; } = new(wantedMin: 12, floor: 0.5);

    /// <summary>
    /// When set, users finish their current operation and start no more. Nothing is cancelled or stopped meanwhile, so an operation that
    /// only a cancellation would end shows up as a hang.
    /// </summary>
    public bool IsEnding { get; set; }

    private bool DiskFails => plan.Disk.ReadErrorPartsPerMillion > 0;

    /// <summary>The model's graph at an index.</summary>
    public GraphPicture PictureAt(ulong index) => _pictures[index];

    public void Remember(ulong index, GraphPicture picture) => _pictures[index] = picture;

    public void Reached(string probe) => platform.Probes.Reachable(probe);

    public void Violated(string name, string message) => world.Fail(ViolationClass.Safety, $"query.{name}", message);

    public void Check(bool condition, string name, string message)
    {
        if (!condition)
        {
            Violated(name, message);
        }
    }

    public void Check(bool holds, string name, [InterpolatedStringHandlerArgument(nameof(holds))] ref CheckMessage message) =>
        Check(holds, name, message.ToStringAndClear());

    /// <summary>Checks that no task of a scope is still alive after its work has been ended.</summary>
    public void CheckNothingLives(TaskScope scope, string after)
    {
        IReadOnlyList<ScopedTask> alive = scope.SnapshotAlive();
        if (alive.Count > 0)
        {
            world.Fail(ViolationClass.Leak, "query.outlived", $"alive after {after}: {string.Join(", ", alive.Take(8))}");
        }
    }

    /// <summary>Returns a watchdog that reports a hang unless it is disposed in time.</summary>
    public IDisposable Within(string what) => platform.Clock.CreateTimer(
        _ => world.Fail(ViolationClass.Liveness, "query.hangs", $"{what} has not ended within {HangTimeout.TotalMinutes} minutes"),
        null,
        HangTimeout,
        Timeout.InfiniteTimeSpan);

    /// <summary>True if an injected disk failure explains the exception.</summary>
    public bool IsDiskFailure(Exception exception) =>
        DiskFails && DiskFailures.Explain(exception);

    /// <summary>Sleeps longer than any stop waits, so a stop that fails to cancel it times out.</summary>
    public Task LingerAsync(CancellationToken cancellation) => platform.Clock.DelayAsync(LingerTime, cancellation);

    /// <summary>Sometimes waits for a random time up to the plan's longest pause.</summary>
    public async Task PauseAsync(Random random, CancellationToken cancellation)
    {
        if (plan.PauseMax > TimeSpan.Zero && random.Next(3) == 0)
        {
            await platform.Clock.DelayAsync(Below(random, plan.PauseMax), cancellation);
        }
    }

    public static TimeSpan Below(Random random, TimeSpan timeout) =>
        TimeSpan.FromMicroseconds(random.Next(1, Math.Max(2, (int)timeout.TotalMicroseconds)));
}
