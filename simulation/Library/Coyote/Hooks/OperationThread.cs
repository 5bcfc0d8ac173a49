namespace SimGraph.Coyote.Hooks;

/// <summary>
/// A background thread that runs one operation after the other, also of different schedules. It ends if enough others are idle. It also
/// ends if a schedule ends during its operation: Coyote then interrupts it, and the interrupt must not reach a later schedule.
/// </summary>
internal sealed class OperationThread : IDisposable
{
    private const int IdleThreads = 64;
    private static readonly Stack<OperationThread> Idle = [];

    [ThreadStatic]
    private static OperationThread? _current;

    private readonly AutoResetEvent _turn = new(initialState: false);
    private readonly Thread _thread;
    private DeferredOperation? _next;
    private OperationThread? _successor;

    private OperationThread()
    {
        // Coyote recognizes its threads by their names.
        _thread = new Thread(Run) { IsBackground = true, Name = Guid.NewGuid().ToString() };
        _thread.UnsafeStart();
    }

    public void Dispose() => _turn.Dispose();

    internal static void Resume(DeferredOperation operation, bool hasCallerEnded)
    {
        OperationThread? caller = _current;
        OperationThread? owner = operation.Thread;
        if (owner is null)
        {
            owner = hasCallerEnded && caller is not null ? caller : TakeIdle();
            operation.Assign(owner, owner._thread);
            Volatile.Write(ref owner._next, operation);
        }

        if (caller is null)
        {
            owner.Wake();
        }
        else if (owner != caller)
        {
            // The caller wakes it when it pauses. Until then it holds Coyote's lock, at which the woken thread would block again.
            caller._successor = owner;
        }
    }

    internal void Pause()
    {
        WakeSuccessor();
        _turn.WaitOne();
    }

    private static OperationThread TakeIdle()
    {
        lock (Idle)
        {
            return Idle.TryPop(out OperationThread? idle) ? idle : new OperationThread();
        }
    }

    private void Run()
    {
        _current = this;
        ExecutionContext empty = ExecutionContext.Capture()!;
        try
        {
            DeferredOperation operation;
            do
            {
                operation = WaitForOperation();
                operation.Run(empty);
            }
            while (!operation.HasScheduleEnded && (_next is not null || TryBecomeIdle()));
        }
        catch (ThreadInterruptedException)
        {
            // The schedule has ended.
        }

        WakeSuccessor();
        Dispose();
    }

    private DeferredOperation WaitForOperation()
    {
        while (Volatile.Read(ref _next) is null)
        {
            Pause();
        }

        return Interlocked.Exchange(ref _next, null)!;
    }

    private bool TryBecomeIdle()
    {
        lock (Idle)
        {
            if (Idle.Count == IdleThreads)
            {
                return false;
            }

            Idle.Push(this);
            return true;
        }
    }

    private void WakeSuccessor()
    {
        OperationThread? successor = _successor;
        _successor = null;
        successor?.Wake();
    }

    private void Wake()
    {
        try
        {
            _turn.Set();
        }
        catch (ObjectDisposedException)
        {
            // The schedule has ended, and with it this thread.
        }
    }
}
