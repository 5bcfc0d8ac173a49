// Only the thread that has the baton runs. A run stays on the thread of its test until a step blocks. That thread then parks in the middle
// of its step, and a spare thread continues the loop of the scheduler. To wake a parked thread is an ordinary step, in which the running
// thread passes the baton and becomes a spare. So a run that never blocks never switches threads.
//
// The threads of a crashed process stay parked, so their finally blocks do not run. After the verdict, every thread throws an exception
// that no catch block of the program can catch.

using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Threads;

/// <summary>Runs the threads of a run one at a time.</summary>
internal sealed class Baton(InterceptedRun run)
{
    private const int ThreadsMax = 4000;

    // The costs of a switch and of a new thread, as numbers of ordinary steps.
    private const int WorkOfSwitch = 3, WorkOfThread = 30;

    // The first is the thread of the test.
    private readonly List<RunThread> _live = [];
    private readonly Stack<RunThread> _spare = [];

    // By their real IDs. The entries keep the ended threads reachable, so the runtime gives those IDs to no other.
    private readonly Dictionary<int, RunThread> _all = [];
    private Func<SchedulerEnd>? _loop;
    private ExecutionContext? _context;
    private RunThread? _holder;
    private RunThread? _ended;
    private Action? _question;
    private SchedulerEnd? _end;

    /// <summary>Returns the thread that has the baton. The first call registers the thread of the test.</summary>
    public RunThread EnsureSelf() => _holder ??= Add(new RunThread(Thread.CurrentThread));

    private World World => run.World;

    /// <summary>Returns the thread of this run that has a real ID, even if it has ended; null if there is none.</summary>
    public RunThread? Find(int id)
    {
        EnsureSelf();
        return _all.GetValueOrDefault(id);
    }

    /// <summary>Returns the threads that the code of a process has started, and that have not ended.</summary>
    public IEnumerable<Thread> StartedBy(Incarnation process) =>
        from one in _live where one is { Kind: RunThreadKind.Started, HasEnded: false } && one.Starter == process select one.Thread;

    public SchedulerEnd Drive(Func<SchedulerEnd> loop)
    {
        (_loop, _context) = (loop, ExecutionContext.Capture());
        RunUntilEnd(() =>
        {
            _end = loop();
            EndOthers();
        });
        _holder?.Signal.Dispose();
        return _end!.Value;
    }

    /// <summary>Lets other threads run until a step calls <see cref="Resume"/> with this one.</summary>
    public void Park()
    {
        RunThread self = EnsureSelf();
        if (World.Scheduler.Invariants is { } invariants && self.IsInUpdate)
        {
            invariants.NoteParkedWithLock(self, self.Process);
        }

        SwitchTo(TakeSpare());
        World.Scheduler.Invariants?.NoteResumed(self);
    }

    /// <summary>Is the callback of the step that wakes a thread.</summary>
    public void Resume(object? thread)
    {
        _spare.Push(EnsureSelf());
        SwitchTo((RunThread)thread!);
    }

    /// <summary>Is the body of a step after which another worker continues the loop of the scheduler.</summary>
    public void ChangeWorker()
    {
        (RunThread self, RunThread next, World.Scheduler.Current) = (EnsureSelf(), TakeSpare(), null);
        _spare.Push(self);
        SwitchTo(next);
    }

    /// <summary>Runs a function on a parked thread. Only a thread itself knows its stack, and can take a mutex.</summary>
    public T Ask<T>(RunThread thread, Func<T> question)
    {
        using var real = new RealScope();
        T answer = default!;
        if (thread == EnsureSelf())
        {
            return question();
        }

        _question = () => answer = question();
        thread.Signal.Set();
        EnsureSelf().Signal.WaitOne();
        _question = null;
        return answer;
    }

    /// <summary>Adds a thread that a process is about to start.</summary>
    public RunThread Adopt(Thread thread, RunThreadKind kind, Incarnation starter)
    {
        EnsureSelf();
        return Add(new RunThread(thread) { Kind = kind, Starter = starter });
    }

    /// <summary>Is the whole life of a thread other than that of the test.</summary>
    public void Execute(RunThread self, ExecutionContext? context, Action body)
    {
        AwaitBaton(self);
        RunThread next = _live[0];
        if (!World.IsUnwinding)
        {
            World.Tasks!.Join();
            using (PatchedRuntime.Use(run))
            {
                RunUntilEnd(() => ExecutionContext.Run(context ?? _context!, static action => ((Action)action!)(), body));
                self.HasEnded = true;
                run.Accesses?.Races?.Signal();
                self.Locks.Forget();
            }

            World.Tasks.Leave();
            next = _end is null ? TakeSpare() : next;
        }

        _live.Remove(_ended = self);
        SynchronizationContext.SetSynchronizationContext(null);
        Pass(next);
    }

    // ThreadDetours lets only a block with this type catch anything.
    private static void RunUntilEnd(Action action)
    {
        try
        {
            action();
        }
        catch (RunEndedException)
        {
            // The run has its verdict.
        }
    }

    private RunThread Add(RunThread thread)
    {
        if (_live.Count == ThreadsMax)
        {
            World.Fail(ViolationClass.Liveness, "liveness.thread-limit", $"{World.DescribeRunner()} needs more than {ThreadsMax} threads");
        }

        World.ThreadWork += WorkOfThread;
        _live.Add(_all[thread.Thread.ManagedThreadId] = thread);
        return thread;
    }

    private RunThread TakeSpare()
    {
        if (!_spare.TryPop(out RunThread? spare))
        {
            using var real = new RealScope();
            spare = Add(new RunThread(new Thread(() => Execute(spare!, _context, () => _end = _loop!())) { IsBackground = true }));
            spare.Thread.UnsafeStart();
        }

        return spare;
    }

    private void SwitchTo(RunThread next)
    {
        RunThread self = EnsureSelf();
        World.ThreadWork += WorkOfSwitch;
        World.Tasks!.Collect();
        using (new RealScope())
        {
            Pass(next);
            AwaitBaton(self);
        }

        if (_end is not null && self == _live[0])
        {
            EndOthers();
        }

        // A blocked thread first restores its task, so that its finally blocks see the static fields of their own process.
        if (World.IsUnwinding && self.Process is null)
        {
            throw new RunEndedException();
        }
    }

    private void Pass(RunThread next)
    {
        _holder = next;
        World.Scheduler.HandTo(next.Thread);
        next.Signal.Set();
    }

    private void AwaitBaton(RunThread self)
    {
        self.Signal.WaitOne();
        while (_question is { } question)
        {
            question();
            _holder!.Signal.Set();
            self.Signal.WaitOne();
        }

        // A thread outlives its last step for a moment, which IsAlive must not show.
        if (_ended is { } ended)
        {
            ended.Thread.Join();
            ended.Signal.Dispose();
            _ended = null;
            run.Waits.Handles.NoteEndOfThread();
        }
    }

    // This runs on the thread of the test, which may itself be in the middle of a step.
    private void EndOthers()
    {
        _live.ForEach(static thread => thread.Locks.Forget());
        run.Accesses?.ForgetObjects();
        if (World.IsUnwinding || (_live.Count < 2 && _holder?.Process is null))
        {
            return;
        }

        using var real = new RealScope();
        World.FinishBeforeUnwinding(_end!.Value);
        while (_live.Count > 1)
        {
            _live[^1].Thread.IsBackground = true;
            Pass(_live[^1]);
            AwaitBaton(_live[0]);
        }
    }
}

/// <summary>Ends a thread that is still blocked when its run is over.</summary>
#pragma warning disable CA1032, CA1064 // No other code creates or catches it.
internal sealed class RunEndedException() : Exception("the run is over")
{
    public bool PassesNativeCode { get; } = Native.NativeFrames.AreOnStack();
}
