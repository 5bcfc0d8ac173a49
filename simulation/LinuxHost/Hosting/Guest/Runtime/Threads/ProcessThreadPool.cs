using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Threads;
using SimGraph.Posix.Causes;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>The thread pool of one hosted process.</summary>
internal sealed class ProcessThreadPool(HostedProcess process, ThreadControl threads, Scheduling options)
    : SimulatedPool<ProcessThreadPool.WorkItem>
{
    private const uint Percent = 100;

    // Strategies give priorities to tasks, so work items are spread over this many.
    private const int Lanes = 8;

    private readonly List<HostedThread> _idle = [];
    private SimulatedTask[]? _lanes;

    /// <summary><see cref="Environment.ProcessorCount"/> in this process.</summary>
    public int Processors { get; private set; }

    protected override SimulatedTask Dispatcher => process.PoolTask;

    private World World => process.Machine.World;

    private Trail Trail => process.Trails.Current;

    private IThreadSchedule? Schedule => process.Races.Schedule;

    /// <summary>Called on the main thread before the program starts, so that the settings are those of this process.</summary>
    public void Configure()
    {
        Processors = PoolSettings.Processors ?? (options.Processors > 0 ? options.Processors : CoreLibrary.ProcessorsMax);
        Size = new PoolSize(Processors, options.IsPoolBounded) { IsLowOnMemory = options.IsLowOnMemory };
        Size.Force(PoolSettings.MinThreads, PoolSettings.MaxThreads);
    }

    /// <param name="work">A task or an <see cref="IThreadPoolWorkItem"/>.</param>
    /// <param name="isUrgent">Whether the item has high priority.</param>
    /// <param name="owner">The worker in whose local queue the item is; null for the global queue.</param>
    public void Queue(object work, bool isUrgent, HostedThread? owner = null)
    {
        var item = new WorkItem(this, work, owner);
        Add(item, isUrgent);
        SimulatedTask lane = NextLane();

        // The other items continue work that has begun.
        bool isNewTask = work is Task { Status: TaskStatus.WaitingToRun };
        if (!isNewTask || process.Observer?.HoldWork?.Invoke(PosterOf(lane, item)) != true)
        {
            lane.Post(static state => ((WorkItem)state!).Arrive(), item);
        }
    }

    /// <summary>For signal handlers, which the runtime gives a thread of their own. They run even if the pool is starved.</summary>
    public void QueueBeyondLimit(object work)
    {
        Pending++;
        var handler = new WorkItem(this, work, owner: null);
        process.Detector?.Order.Await(handler.Actor!, subject: null);
        process.PoolTask.Post(item => Start((WorkItem)item!), handler);
    }

    /// <summary>Called by a worker after its work item.</summary>
    public void Finish(HostedThread worker)
    {
        if (options.WorkerChangePercent > 0)
        {
            _idle.Add(worker);
        }

        Finish();
    }

    /// <summary>Called by a worker that will never run again, so that another one takes its place.</summary>
    public void Replace()
    {
        Busy--;
        Adjust();
    }

    protected override void Run(WorkItem item)
    {
        HostedThread worker = options.WorkerChangePercent > 0 ? ChooseWorker() : threads.AnyWorker();
        ThreadCount = Math.Max(ThreadCount, Busy + _idle.Count);
        worker.Strand = item.Strand;
        worker.Actor = item.Actor;
        worker.Trail = item.Trail;
        threads.RunWork(process, worker, item.Work);
    }

    protected override bool Steals() => options.WorkerChangePercent == 0 || Choose("hosted.pool.steal", 2) == 0;

    protected override ITimer StartTimer(int milliseconds, Action callback) => process.StartTimer(milliseconds, callback);

    private static Action PosterOf(SimulatedTask lane, WorkItem item) => () => lane.Post(static state => ((WorkItem)state!).Arrive(), item);

    /// <summary>Returns the task under which the latest work item waits for its start.</summary>
    private SimulatedTask NextLane()
    {
        if (Schedule is null && options.Strategy is null)
        {
            return process.PoolTask;
        }

        _lanes ??= [.. Enumerable.Range(0, Lanes).Select(_ => process.Incarnation.CreateTask("work", CancellationToken.None))];
        return _lanes[Added % Lanes];
    }

    // Another worker costs one real thread switch. Choice 0 keeps the worker that finished last.
    private HostedThread ChooseWorker()
    {
        uint candidates = (uint)(_idle.Count + (ThreadCount < Math.Min(Size.Goal, Processors) ? 1 : 0));
        uint choice = candidates > 1 ? Choose("hosted.pool.worker", Percent * candidates) : 0;
        int index = _idle.Count - 1 - (choice > 0 && choice / candidates >= Percent - options.WorkerChangePercent
            ? (int)(choice % candidates) : 0);
        if (index < 0)
        {
            return threads.UnusedWorker();
        }

        HostedThread worker = _idle[index];
        _idle.RemoveAt(index);
        return worker;
    }

    private Actor? Fork() => MemoryCalls.Fork(process, name: null);

    private uint Choose(string site, uint bound) => World.Choose(World.Site(site), process.Machine, bound);

    internal sealed class WorkItem(ProcessThreadPool pool, object work, HostedThread? owner) : PoolItem(work, owner)
    {
        public Strand? Strand { get; } = pool.Schedule?.Fork();

        public Actor? Actor { get; } = pool.Fork();

        public Trail Trail { get; } = pool.Trail;

        public void Arrive() => pool.Arrive(this);
    }
}
