// While a worker is free, each work item is a step of its own, so the seed orders them. Otherwise items wait in a backlog, in the order of
// the real pool: timers and the items that workers queued locally come first, and the others follow in the order of their arrival.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Races;
using SimGraph.Hosting.Guest.Runtime.Verdicts.Causes;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>The thread pool of one process.</summary>
internal sealed class ProcessThreadPool(HostedProcess process, ThreadControl threads, Scheduling options)
{
    private const uint Percent = 100;

    // Strategies give priorities to tasks, so work items are spread over this many.
    private const int Lanes = 8;

    private readonly PriorityQueue<WorkItem, long> _backlog = new();
    private readonly LinkedList<WorkItem> _inlinable = [];
    private readonly List<HostedThread> _idle = [];
    private SimulatedTask[]? _lanes;
    private ITimer? _injection;
    private int _injectionDelay;
    private int _dispatches;
    private int _waiting;
    private long _queued;

    /// <summary><see cref="Environment.ProcessorCount"/> in this process.</summary>
    public int Processors { get; private set; }

    /// <summary>Call <see cref="Adjust"/> after a change.</summary>
    public PoolSize Size { get; private set; } = new(1, isBounded: false);

    public int ThreadCount { get; private set; }

    /// <summary>The number of work items that have started and not ended.</summary>
    public int Busy { get; private set; }

    /// <summary>The number of work items that have not started.</summary>
    public int Pending { get; private set; }

    public int Completed { get; private set; }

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
        var item = new WorkItem(this, work, owner, rank: _queued++ + (isUrgent || owner is not null ? long.MinValue : 0));
        if (owner is not null && work is Task)
        {
            item.Inlinable = _inlinable.AddLast(item);
        }

        Pending++;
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
        var handler = new WorkItem(this, work, owner: null, rank: 0);
        process.Detector?.Order.Await(handler.Actor!, subject: null);
        process.PoolTask.Post(item => Run((WorkItem)item!), handler);
    }

    /// <summary>
    /// Takes a task back from the local queue of a worker that is about to wait for it, so that the worker runs it itself. Returns false
    /// if the task is not there, or if a free worker steals it.
    /// </summary>
    public bool TryTakeBack(object task, HostedThread worker)
    {
        LinkedListNode<WorkItem>? node = _inlinable.Last;
        while (node is not null && node.Value.Work != task)
        {
            node = node.Previous;
        }

        if (node?.Value.Owner != worker
            || (Busy + Pending <= Size.Goal && (options.WorkerChangePercent == 0 || Choose("hosted.pool.steal", 2) == 0)))
        {
            return false;
        }

        Take(node.Value);
        return true;
    }

    /// <summary>Called by a worker after its work item.</summary>
    public void Finish(HostedThread worker)
    {
        Busy--;
        Completed++;
        if (options.WorkerChangePercent > 0)
        {
            _idle.Add(worker);
        }

        Adjust();
    }

    /// <summary>Called by a worker that will never run again, so that another one takes its place.</summary>
    public void Replace()
    {
        Busy--;
        Adjust();
    }

    /// <summary>Gives waiting work to free workers, and starts or stops the injection of threads.</summary>
    public void Adjust()
    {
        for (; _dispatches < Math.Min(_waiting, Size.Goal - Busy); _dispatches++)
        {
            process.PoolTask.Post(static state => ((ProcessThreadPool)state!).Dispatch(), this);
        }

        int? delay = Size.InjectionDelay(isStarved: _waiting > 0);
        if (delay is null || _injection is null || delay < _injectionDelay)
        {
            _injection?.Dispose();
            _injectionDelay = delay ?? 0;
            _injection = delay is null ? null : process.StartTimer(_injectionDelay, Inject);
        }
    }

    /// <summary>Describes the work that waits for a thread, if there is any.</summary>
    public IEnumerable<string> DescribeShortage() => _waiting == 0 ? []
        : [$"{_waiting} work items wait for a thread of the pool, which has {Busy} of at most {Size.Max.Workers}"];

    private static Action PosterOf(SimulatedTask lane, WorkItem item) => () => lane.Post(static state => ((WorkItem)state!).Arrive(), item);

    /// <summary>Returns the task under which the latest work item waits for its start.</summary>
    private SimulatedTask NextLane()
    {
        if (Schedule is null && options.Strategy is null)
        {
            return process.PoolTask;
        }

        _lanes ??= [.. Enumerable.Range(0, Lanes).Select(_ => process.Incarnation.CreateTask("work", CancellationToken.None))];
        return _lanes[_queued % Lanes];
    }

    private void Inject()
    {
        _injection = null;
        Size.Inject();
        World.Count("pool.injected-threads");
        Adjust();
    }

    private void Arrive(WorkItem item)
    {
        if (item.IsTaken)
        {
            return;
        }

        if (_waiting == 0 && Busy < Size.Goal)
        {
            Run(item);
            return;
        }

        item.IsWaiting = true;
        _waiting++;
        _backlog.Enqueue(item, item.Rank);
        Adjust();
    }

    private void Dispatch()
    {
        _dispatches--;
        while (Busy < Size.Goal && _backlog.TryDequeue(out WorkItem? item, out _))
        {
            if (!item.IsTaken)
            {
                Run(item);
                return;
            }
        }
    }

    private void Run(WorkItem item)
    {
        Busy++;
        Take(item);
        HostedThread worker = options.WorkerChangePercent > 0 ? ChooseWorker() : threads.AnyWorker();
        ThreadCount = Math.Max(ThreadCount, Busy + _idle.Count);
        worker.Strand = item.Strand;
        worker.Actor = item.Actor;
        worker.Trail = item.Trail;
        threads.RunWork(process, worker, item.Work);
    }

    private void Take(WorkItem item)
    {
        item.IsTaken = true;
        Pending--;
        if (item.Inlinable is { } node)
        {
            _inlinable.Remove(node);
        }

        if (item.IsWaiting)
        {
            _waiting--;
            Adjust();
        }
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

    private sealed class WorkItem(ProcessThreadPool pool, object work, HostedThread? owner, long rank)
    {
        public object Work => work;

        public HostedThread? Owner => owner;

        /// <summary>The position in the backlog.</summary>
        public long Rank => rank;

        public Strand? Strand { get; } = pool.Schedule?.Fork();

        public Actor? Actor { get; } = pool.Fork();

        public Trail Trail { get; } = pool.Trail;

        public LinkedListNode<WorkItem>? Inlinable { get; set; }

        public bool IsWaiting { get; set; }

        public bool IsTaken { get; set; }

        public void Arrive() => pool.Arrive(this);
    }
}
