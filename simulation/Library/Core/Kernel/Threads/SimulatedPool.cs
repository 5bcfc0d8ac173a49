// While a worker is free, each work item is a step of its own, so the seed orders them. Otherwise items wait in a backlog, in the order of
// the real pool: timers and the items that workers queued locally come first, and the others follow in the order of their arrival.

namespace SimGraph.Simulation.Kernel.Threads;

/// <summary>The thread pool of one process, of a hosted program or of the library. A derived class supplies the threads.</summary>
internal abstract class SimulatedPool<TItem>
    where TItem : PoolItem
{
    private readonly PriorityQueue<TItem, long> _backlog = new();
    private readonly LinkedList<PoolItem> _inlinable = [];
    private ITimer? _injection;
    private int _injectionDelay;
    private int _dispatches;
    private int _waiting;

    /// <summary>Call <see cref="Adjust"/> after a change.</summary>
    public PoolSize Size { get; protected set; } = new(1, isBounded: false);

    public int ThreadCount { get; protected set; }

    /// <summary>The number of work items that have started and not ended.</summary>
    public int Busy { get; protected set; }

    /// <summary>The number of work items that have not started.</summary>
    public int Pending { get; protected set; }

    public int Completed { get; private set; }

    public (int Workers, int Ports) Available => (Math.Max(0, Size.Max.Workers - Busy), Size.Max.Ports);

    /// <summary>The number of work items that have ever been added.</summary>
    protected long Added { get; private set; }

    /// <summary>The task whose steps give the items of the backlog to free workers.</summary>
    protected abstract SimulatedTask Dispatcher { get; }

    /// <summary>
    /// Takes a task back from the local queue of a worker that is about to wait for it, so that the worker runs it itself. Returns false
    /// if the task is not there, or if a free worker steals it.
    /// </summary>
    public bool TryTakeBack(object task, object worker)
    {
        LinkedListNode<PoolItem>? node = _inlinable.Last;
        while (node is not null && node.Value.Work != task)
        {
            node = node.Previous;
        }

        if (node?.Value.Owner != worker || (Busy + Pending <= Size.Goal && Steals()))
        {
            return false;
        }

        Take(node.Value);
        return true;
    }

    /// <summary>Gives waiting work to free workers, and starts or stops the injection of threads.</summary>
    public void Adjust()
    {
        for (; _dispatches < Math.Min(_waiting, Size.Goal - Busy); _dispatches++)
        {
            Dispatcher.Post(static state => ((SimulatedPool<TItem>)state!).Dispatch(), this);
        }

        int? delay = Size.InjectionDelay(isStarved: _waiting > 0);
        if (delay is null || _injection is null || delay < _injectionDelay)
        {
            _injection?.Dispose();
            _injectionDelay = delay ?? 0;
            _injection = delay is null ? null : StartTimer(_injectionDelay, Inject);
        }
    }

    /// <summary>Describes the work that waits for a thread, if there is any.</summary>
    public IEnumerable<string> DescribeShortage() => _waiting == 0 ? []
        : [$"{_waiting} work items wait for a thread of the pool, which has {Busy} of at most {Size.Max.Workers}"];

    /// <summary>Gives an item to a worker, which calls <see cref="Finish"/> afterwards.</summary>
    protected abstract void Run(TItem item);

    /// <summary>Decides whether a free worker takes a task before the worker that waits for it.</summary>
    protected abstract bool Steals();

    protected abstract ITimer StartTimer(int milliseconds, Action callback);

    /// <summary>Counts a new item. The caller posts a step that calls <see cref="Arrive"/>.</summary>
    protected void Add(TItem item, bool isUrgent)
    {
        item.Rank = Added++ + (isUrgent || item.Owner is not null ? long.MinValue : 0);
        item.Inlinable = item is { Owner: not null, Work: Task } ? _inlinable.AddLast(item) : null;
        Pending++;
    }

    protected void Arrive(TItem item)
    {
        if (item.IsTaken)
        {
            return;
        }

        if (_waiting == 0 && Busy < Size.Goal)
        {
            Start(item);
            return;
        }

        item.IsWaiting = true;
        _waiting++;
        _backlog.Enqueue(item, item.Rank);
        Adjust();
    }

    /// <summary>Runs an item, even if no worker is free.</summary>
    protected void Start(TItem item)
    {
        Busy++;
        Take(item);
        Run(item);
    }

    protected void Finish()
    {
        Busy--;
        Completed++;
        Adjust();
    }

    private void Inject()
    {
        _injection = null;
        Size.Inject();
        Dispatcher.Incarnation.World.Count("pool.injected-threads");
        Adjust();
    }

    private void Dispatch()
    {
        _dispatches--;
        while (Busy < Size.Goal && _backlog.TryDequeue(out TItem? item, out _))
        {
            if (!item.IsTaken)
            {
                Start(item);
                return;
            }
        }
    }

    private void Take(PoolItem item)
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
}
