using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Phases;

/// <summary>
/// Checks liveness while faults continue: a system that is healthy enough to work, for instance because a majority of its members runs and
/// is connected, must make progress within a timeout. The timeout starts again after each step of progress, and after each unhealthy time.
/// </summary>
public sealed class ProgressWatch
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private readonly World _world;
    private readonly string _check;
    private readonly TimeSpan _timeout;
    private readonly Func<string> _problem;
    private long _progress;

    /// <param name="world">The run's world.</param>
    /// <param name="check">Name of the violation.</param>
    /// <param name="timeout">Must allow for the timeouts with which the system detects what earlier faults have broken.</param>
    /// <param name="problem">Describes what makes no progress.</param>
    public ProgressWatch(World world, string check, TimeSpan timeout, Func<string> problem)
    {
        ArgumentNullException.ThrowIfNull(world);
        ArgumentException.ThrowIfNullOrEmpty(check);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(timeout, TimeSpan.Zero);
        ArgumentNullException.ThrowIfNull(problem);
        _world = world;
        _check = check;
        _timeout = timeout;
        _problem = problem;
    }

    /// <summary>When the timeout started; null while the system is unhealthy.</summary>
    internal TimeSpan? WaitingSince { get; private set; }

    /// <summary>Reports the current state, and fails the run if progress is overdue. Call it regularly, and when a fault begins.</summary>
    /// <param name="isHealthy">Whether the system is expected to make progress now.</param>
    /// <param name="progress">Any number that changes with progress, such as a count of responses.</param>
    public void Observe(bool isHealthy, long progress)
    {
        WaitingSince = !isHealthy ? null : progress != _progress ? _world.Now : WaitingSince ?? _world.Now;
        _progress = progress;
        if (_world.Now - WaitingSince > _timeout)
        {
            _world.Fail(
                ViolationClass.Liveness, _check,
                $"the system has been healthy enough to work for {_timeout.TotalSeconds:0.###} virtual seconds, but {_problem()}");
        }
    }

    /// <summary>Calls <see cref="Observe"/> ten times a second until it is cancelled. It misses faults between two calls.</summary>
    /// <param name="clock">A clock that no fault affects.</param>
    /// <param name="isHealthy">Returns whether the system is expected to make progress now.</param>
    /// <param name="progress">Returns a number that changes with progress.</param>
    /// <param name="cancellationToken">Ends the watch.</param>
    public async Task WatchAsync(TimeProvider clock, Func<bool> isHealthy, Func<long> progress, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(clock);
        ArgumentNullException.ThrowIfNull(isHealthy);
        ArgumentNullException.ThrowIfNull(progress);
        while (true)
        {
            Observe(isHealthy(), progress());
            await clock.DelayAsync(PollInterval, cancellationToken);
        }
    }
}
