// Only the thread that holds the baton runs, so nothing here needs a lock. A step passes the baton to a runnable thread, which keeps it
// until it blocks or has no more work.
//
// Switching threads costs more than most steps. So the next idle pool worker runs the scheduler loop itself, and executes work items on its
// own stack. The owner (the thread that created the world) runs the loop only while no worker is idle, and at the end of the run.

using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Threads;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Runs the threads of hosted programs one at a time.</summary>
internal sealed class ThreadControl(World world, int[] processor)
{
    /// <summary>The virtual time that a step takes, in 100 ns ticks, so that timeouts also fire for code that is always busy.</summary>
    public const long StepTicks = 30;

    [ThreadStatic]
    private static HostedThread? t_self;

    private readonly Scheduler _scheduler = world.Scheduler;
    private readonly NativeSemaphore _owner = new();
    private readonly List<HostedThread> _idleWorkers = [];
    private readonly List<(HostedThread Hosted, Thread Thread)> _all = [];
    private HostedThread? _running;
    private Thread? _ending;
    private int _workers;
    private (Action Examine, NativeSemaphore Inspector)? _inspection;

    public Scheduling Scheduling { get; set; } = new();

    /// <summary>The places at which services have switched threads, in the form of <see cref="Scheduling.SwitchPlaces"/>.</summary>
    public SortedSet<string> SwitchedPlaces { get; } = new(StringComparer.Ordinal);

    /// <summary>The process whose code is running; null while the simulator runs.</summary>
    public HostedProcess? Current { get; private set; }

    /// <summary>Called after each step of a process.</summary>
    public Action<HostedProcess>? Stepped { get; set; }

    /// <summary>The real thread that runs the code of <see cref="Current"/>.</summary>
    public Thread? RunningThread => Current is null ? null : _all.Find(known => known.Hosted == _running).Thread;

    /// <summary>The thread of the current or latest step.</summary>
    public HostedThread? Latest => _running;

    /// <summary>The calling hosted thread; null on threads of the runtime and of the simulator.</summary>
    public static HostedThread? Self => t_self;

    /// <summary>The idle worker that needs no thread switch, whichever process it has served.</summary>
    public HostedThread AnyWorker() => _idleWorkers is [.., var last] ? last : NewWorker();

    /// <summary>An idle worker that belongs to no running process.</summary>
    public HostedThread UnusedWorker() => _idleWorkers.FindLast(static worker => !worker.Process!.IsAlive) ?? NewWorker();

    /// <summary>Runs a work item on an idle worker until it blocks or ends.</summary>
    public void RunWork(HostedProcess process, HostedThread worker, object work)
    {
        _idleWorkers.RemoveAt(_idleWorkers.LastIndexOf(worker));
        worker.Process = process;
        worker.Task = process.PoolTask;
        worker.Work = work;
        Run(worker);
    }

    /// <summary>Runs a thread until it blocks or ends.</summary>
    public void Run(HostedThread thread)
    {
        thread.Process!.Mappings.Load();
        Enter(thread.Process);
        _running = thread;
        thread.HotPoints.Activate();
        _scheduler.IsLent = true;
        HostedThread? self = t_self;
        if (thread != self)
        {
            thread.NativeSemaphore.Pass();
            (self?.NativeSemaphore ?? _owner).Wait();
        }

        FinishStep(self);
    }

    /// <summary>Runs simulator code on behalf of a process.</summary>
    public void RunAs(HostedProcess process, Action action)
    {
        HostedThread? self = t_self;
        t_self = null;
        Enter(process);
        try
        {
            action();
        }
        finally
        {
            Leave();
            t_self = self;
        }
    }

    /// <summary>
    /// Blocks the current thread until the condition holds (true) or the timeout expires (false). Never returns if the process ends first.
    /// </summary>
    /// <param name="until">Evaluated by the simulator after each step that may have changed the result.</param>
    /// <param name="milliseconds">The timeout; negative for none.</param>
    /// <param name="what">A description of the condition, for reports.</param>
    public bool Wait(Func<bool> until, int milliseconds, string what)
    {
        t_self!.HotPoints.Reset();
        return WaitInComputation(until, milliseconds, what);
    }

    /// <summary>Like <see cref="Wait"/>, for a thread that is only switched out. It keeps its <see cref="HotPoints"/>.</summary>
    public bool WaitInComputation(Func<bool> until, int milliseconds, string what)
    {
        IThreadSchedule? schedule = t_self!.Process!.Races.Schedule;
        schedule?.Note(t_self, IThreadSchedule.Blocks);
        bool holds = Block(until, milliseconds, what);
        if (!holds)
        {
            schedule?.Note(t_self, "has waited for the whole timeout");
        }

        // The shortest waits only let other threads run.
        if (!holds && milliseconds > 1)
        {
            t_self.Process.Trails.OnWaitExpired(t_self.WaitingSince);
        }

        MayStall(t_self!);
        return holds;
    }

    /// <summary>Ends the step of the current thread, which is ready again after exactly this time, or when a condition holds.</summary>
    public void Suspend(TimeSpan time, Func<bool>? until = null)
    {
        HostedProcess process = t_self!.Process!;
        bool isOver = time <= TimeSpan.Zero;
        using ITimer? timer = isOver ? null : process.StartTimer(time, () =>
        {
            isOver = true;
            process.CheckWaits();
        });
        Block(() => isOver || until?.Invoke() == true, Timeout.Infinite, "a processor");
    }

    /// <summary>Like <see cref="Wait"/>, but <see cref="Thread.Interrupt"/> can end it. System calls are not interruptible.</summary>
    public bool WaitInterruptibly(Func<bool> until, int milliseconds, string what)
    {
        HostedThread self = t_self!;
        bool holds = false;
        self.IsInManagedWait = true;
        bool isWoken = Wait(() => self.IsInterrupted || (holds = until()), milliseconds, what);
        self.IsInManagedWait = false;
        if (isWoken && !holds)
        {
            self.IsInterrupted = false;
            throw new ThreadInterruptedException();
        }

        return holds;
    }

    /// <summary>Lets time pass for a thread that is computing. Unlike in <see cref="Wait"/>, no timeout of the program expires.</summary>
    public void PauseBusyThread(int milliseconds)
    {
        Block(static () => false, milliseconds, "its turn in a busy loop");
        MayStall(t_self!);
    }

    /// <summary>Returns null for a thread that has not started, or does not belong to this run.</summary>
    public HostedThread? Find(Thread thread) => _all.Find(known => known.Thread == thread).Hosted;

    /// <summary>Describes where a thread is blocked.</summary>
    public string Describe(HostedThread thread) => $"{thread.Name} waits for {thread.WaitsFor}{HolderFor(thread)}{Environment.NewLine}"
        + Inspect(thread, static () => StackText.OfProgram(new StackTrace(fNeedFileInfo: true)));

    /// <summary>Returns the stack of a blocked thread.</summary>
    public StackTrace StackOf(HostedThread thread, bool hasLines) =>
        Inspect(thread, () => Caller.Unsimulated(() => new StackTrace(hasLines)));

    /// <summary>Names the blocked thread that holds the lock for which a thread waits; empty if there is none.</summary>
    public string HolderFor(HostedThread thread) =>
        thread.HoldsAwaitedLock is { } holds && thread.Process!.Waiting.FirstOrDefault(other => Inspect(other, holds)) is { } holder
            ? $" (held by {holder.Name})" : string.Empty;

    /// <summary>Called first on a thread that a program has started. Blocks until the thread is scheduled.</summary>
    public void Begin(HostedThread self)
    {
        t_self = self;
        self.NativeSemaphore.Wait();
        HashSeed.Exchange(self.Process!.Core.HashSeed);
        MayStall(self);
    }

    /// <summary>Called last on a thread, to return control to the scheduler.</summary>
    public void End(HostedThread self)
    {
        MemoryCalls.End(self);
        self.HasEnded = true;
        _ending = Thread.CurrentThread;
        t_self = null;
        PassToScheduler();
    }

    /// <summary>Calls <c>AddressOwners.Weaken</c> for each thread.</summary>
    public List<Action> WeakenAddresses() => _all.ConvertAll(static known => known.Hosted.Addresses.Weaken());

    public void Add(HostedThread hosted, Thread thread) => _all.Add((hosted, thread));

    /// <summary>Whether a thread other than <paramref name="main"/> keeps its process from exiting.</summary>
    public bool HasForegroundThread(HostedThread main) => _all.Exists(other =>
        other.Hosted != main && other.Hosted.Process == main.Process && !other.Hosted.HasEnded && !other.Thread.IsBackground);

    /// <summary>After the run: ends its parked threads, so that their memory can be collected.</summary>
    public void EndAll()
    {
        // One at a time, and without allocating: the garbage collector cannot walk the stack of a thread that is exiting.
        foreach ((HostedThread hosted, Thread thread) in _all)
        {
            hosted.NativeSemaphore.EndWaiter(thread);
        }

        _all.Clear();
    }

    /// <summary>Briefly wakes a blocked thread, because only it can examine its stack and its locks.</summary>
    private T Inspect<T>(HostedThread thread, Func<T> examine)
    {
        T result = default!;
        NativeSemaphore inspector = t_self?.NativeSemaphore ?? _owner;
        _inspection = (() => result = examine(), inspector);
        thread.NativeSemaphore.Pass();
        inspector.Wait();
        _inspection = null;
        return result;
    }

    private bool Block(Func<bool> until, int milliseconds, string what)
    {
        HostedThread self = t_self!;
        HostedProcess process = self.Process!;
        int wait = self.BeginWait(until, what);
        (self.WaitingSince, self.HasTimeout) = (world.Now, milliseconds >= 0);
        process.AddWaiting(self);
        using ITimer? limit = milliseconds < 0 ? null : process.StartTimer(milliseconds, () =>
        {
            if (self.TryTimeOut(wait))
            {
                process.Wake(self);
            }
        });
        Yield(self);
        return !self.TimedOut;
    }

    // Only where a step begins: warm and new processes take the same steps, but differ in the calls within them.
    private void MayStall(HostedThread self)
    {
        self.Process!.Races.Schedule?.Continue(self);
        if (self.Process.Timing.DrawStall(self) is > 0 and int milliseconds)
        {
            Block(static () => false, milliseconds, "a processor");
        }
    }

    private void Yield(HostedThread self)
    {
        PassToScheduler();
        self.NativeSemaphore.Wait();
        while (_inspection is var (examine, inspector))
        {
            examine();
            inspector.Pass();
            self.NativeSemaphore.Wait();
        }
    }

    private void PassToScheduler() => (_idleWorkers is [.., var idle] ? idle.NativeSemaphore : _owner).Pass();

    private void Enter(HostedProcess process)
    {
        Invariant.Check(Current is null, "one process runs at a time");
        Current = process;
        process.Statics.Exchange();
        Environment.ExitCode = process.ExitCode;
        processor[0] = process.Processor;
    }

    private void Leave()
    {
        Current!.ExitCode = Environment.ExitCode;
        Current.Statics.Exchange();
        Current = null;
        processor[0] = 0;
    }

    private HostedThread NewWorker()
    {
        var worker = new HostedThread($"pool {++_workers}");
        var thread = new Thread(() => Serve(worker)) { IsBackground = true, Name = ".NET TP Worker" };
        CoreLibrary.MarkAsPoolThread(thread);
        Add(worker, thread);
        _idleWorkers.Add(worker);
        thread.UnsafeStart();
        return worker;
    }

    private void Serve(HostedThread self)
    {
        t_self = self;
        WorldOptions options = world.Options;
        long stepsMax = Math.Min(options.StepsMax, Math.Min(options.StopAtStep, options.BreakAtStep));
        while (true)
        {
            self.NativeSemaphore.Wait();
            FinishStep(self);

            // Any condition that ends this loop also ends the owner's loop, and the owner reports it.
            _scheduler.Run(stepsMax, options.VirtualTimeMax.Ticks);
            _owner.Pass();
        }
    }

    /// <summary>
    /// Runs on an idle worker or the owner (null) after it receives the baton, to execute a work item or resume the scheduler.
    /// </summary>
    private void FinishStep(HostedThread? self)
    {
        if (self?.Work is not null)
        {
            Execute(self);
        }

        _scheduler.IsLent = self is not null;
        if (Current is { } process)
        {
            Leave();
            HotPoints.Deactivate();
            AwaitRealEnd();
            SynchronizationContext.SetSynchronizationContext(_scheduler.Current);
            process.Mappings.Store();
            _scheduler.Elapse(StepTicks);
            process.CheckWaits();
            Stepped?.Invoke(process);
        }
    }

    // The runtime marks a thread as stopped a moment after its last step, and programs can read that state.
    private void AwaitRealEnd()
    {
        _ending?.Join();
        _ending = null;
    }

    private void Execute(HostedThread self)
    {
        Thread thread = Thread.CurrentThread;
        CoreLibrary.ResetPoolThread(thread);
        self.Process!.Assemblies.Statics?.Enter(self);
        _ = self.Process.Core.IdOf(thread);
        HashSeed.Exchange(self.Process.Core.HashSeed);
        MayStall(self);
        try
        {
            self.Allocations.Start();
            CoreLibrary.RunWorkItem(self.Work!, thread);
        }
#pragma warning disable CA1031 // An unhandled exception in a work item ends its process, as on a real thread pool.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            self.Process.Fail(exception);
        }

        self.Allocations.Stop();
        CoreLibrary.ResetPoolThread(thread);
        MemoryCalls.End(self);
        HashSeed.Exchange(0);
        self.Work = null;
        self.IsInterrupted = false;

        // A static constructor that throws does not report its end.
        self.Initializers = 0;
        self.HotPoints.Reset();
        _idleWorkers.Add(self);
        self.Process.Pool.Finish(self);
    }
}
