// The real pool adds threads slowly beyond its minimum. A plain await resumes through its simulated task and not through this pool, so
// such a shortage would hold back only some of the work, and this pool adds many threads at once. Beyond those it is slow too, because
// each worker of a parallel loop queues another one, and only the pool keeps their number down while they wait for the loop's source.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;
using SimGraph.Simulation.Kernel.Threads;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>The thread pool of one simulated process. An item runs on the worker that runs the loop of the scheduler.</summary>
internal sealed class ProcessPool : SimulatedPool<ProcessPool.WorkItem>
{
    private const int ThreadsAtOnce = 200;

    private readonly InterceptedRun _run = InterceptedRun.Current;
    private readonly Incarnation _process = InterceptedRun.Current.Process.Incarnation;

    public ProcessPool()
    {
        (Size, ThreadCount) = (new PoolSize(Environment.ProcessorCount, isBounded: false) { ThreadsAtOnce = ThreadsAtOnce }, 1);

        // The scenario has the variables of the real process, which are meant for the real pool.
        if (_process.Machine != _run.World.Harness)
        {
            Size.Force(PoolSettings.MinThreads, PoolSettings.MaxThreads);
        }
    }

    /// <summary>That of the running process.</summary>
    public static ProcessPool Current => InterceptedRun.Current.Process.Part<ProcessPool>();

    protected override SimulatedTask Dispatcher => _process.EnsureOwnTask();

    /// <param name="task">The simulated task whose step it becomes.</param>
    /// <param name="work">A task or an <see cref="IThreadPoolWorkItem"/>.</param>
    /// <param name="worker">The worker in whose local queue the item is; null for the global queue.</param>
    public void Queue(SimulatedTask task, object work, RunThread? worker)
    {
        var item = new WorkItem(task, work, worker);
        Add(item, isUrgent: false);
        _process.QueuedWork++;
        task.Post(
            _ =>
            {
                _process.QueuedWork--;
                Arrive(item);
            },
            work);
    }

    /// <summary>Queues the callback of a timer that has fired.</summary>
    public void QueueTimer(SimulatedTask task, object timer)
    {
        var item = new WorkItem(task, timer, worker: null);
        Add(item, isUrgent: true);
        task.Post(_ => Arrive(item), timer);
    }

    protected override void Run(WorkItem item)
    {
        RunThread worker = _run.Baton.EnsureSelf();
        ThreadCount = Math.Max(ThreadCount, Busy);
        try
        {
            using SimulatedTask.Interruption entered = item.Task.Enter();
            _run.World.Scheduler.Trail = item.Trail;
            PoolSteps.Execute(item.Work);
        }
        finally
        {
            // A process may survive the exception of an item.
            worker.Settings = null;
            if (!_run.World.IsUnwinding)
            {
                Finish();
            }
        }
    }

    // A preemption after the start of a task has the same effect.
    protected override bool Steals() => false;

    protected override ITimer StartTimer(int milliseconds, Action callback)
    {
        var timer = new SimulatedTimer(_process, _ => callback(), state: null) { IsHousekeeping = static () => true };
        timer.Change(TimeSpan.FromMilliseconds(milliseconds), Timeout.InfiniteTimeSpan);
        return timer;
    }

    internal sealed class WorkItem(SimulatedTask task, object work, RunThread? worker) : PoolItem(work, worker)
    {
        public SimulatedTask Task => task;

        public object? Trail { get; } = task.Incarnation.World.Scheduler.Trail;
    }
}
