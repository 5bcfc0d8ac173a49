// Each hosted process has its own assemblies, plug-ins, environment variables, runtimeconfig.json properties, AppContext data, default
// culture, time zone and AppDomain events. They start fresh after a restart.

using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Files;
using SimGraph.Hosting.Guest.Runtime.Reuse;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Posix.Causes;
using SimGraph.Posix.Faults;
using SimGraph.Posix.Sockets;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Threads;

// A hosted process owns its threads, work items, timers and open descriptors. To the simulator it is an ordinary machine program written
// against IPlatform. However it ends, none of its code runs again: its threads stay parked and their continuations are never scheduled.

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>One execution of a hosted program, from start to exit or crash.</summary>
internal sealed class HostedProcess : MachineProgram
{
    private const int MainStackBytes = 8 * 1024 * 1024;

    private readonly ThreadControl _threads;
    private readonly Action<HostedExit> _ended;
    private readonly List<HostedThread> _waiting = [];
    private readonly List<HostedThread> _started = [];
    private ITimer? _timer;
    private readonly bool _checksLeaks;
    private HostedExit? _exit;
    private bool _hasReturned;

    /// <param name="threads">Schedules the threads of the process.</param>
    /// <param name="machine">A booted machine. The process lives as long as the machine's current incarnation.</param>
    /// <param name="platform">The platform of that machine.</param>
    /// <param name="shared">The state of the run.</param>
    /// <param name="command">The program and its arguments.</param>
    /// <param name="processor">The number of the simulated processor, which gives the process a private timer queue.</param>
    /// <param name="assemblies">The private assembly copies of the process.</param>
    /// <param name="output">Receives the console output.</param>
    /// <param name="checksLeaks">Whether to check for leaks when <c>Main</c> returns.</param>
    /// <param name="ended">Called once if the program exits, but not if it is killed.</param>
    public HostedProcess(
        ThreadControl threads, Machine machine, IPlatform platform, SharedKernel shared, HostedCommand command, int processor,
        ProcessAssemblies assemblies, IProgramOutput output, bool checksLeaks, Action<HostedExit> ended)
        : base(machine, platform, shared)
    {
        _threads = threads;
        Command = command;
        _ended = ended;
        Processor = processor;
        Assemblies = assemblies;
        Statics = new ProcessStatics(command, assemblies);
        string folder = ProgramEnvironment.WorkingFolderOf(command);
        Descriptors = new ProcessDescriptors(machine, output) { KeepsOrigins = checksLeaks, WorkingFolder = folder };
        _checksLeaks = checksLeaks;
        PoolTask = Incarnation.CreateTask("pool", CancellationToken.None);
        Disk = new DiskCalls(this, threads);
        ProgramEnvironment.ExposeFiles(this, command);
        Core = new ProcessCore(machine);
        Mappings = new FileMappings(machine);
        Randomness = platform.Random.Get("hosted");
        Pool = new ProcessThreadPool(this, threads, threads.Scheduling);
        Timing = new ProcessTiming(machine, threads.Scheduling);
        BusyLoops = new BusyLoops(machine, threads);
        Races = new RaceFinder(this, threads);
        Trails = new HostedTrails(this);
        Causes.Results = Trails;
        OwnCode = new OwnCode(command.Program, assemblies);
        Exceptions = new ExceptionCauses(Trails.Origins, OwnCode.Contains);
        TimerStacks = checksLeaks ? new TimerStacks() : null;
    }

    /// <summary>Raised on the calling thread before it writes to a file.</summary>
    public Action? WritingFile { get; set; }

    public int Processor { get; }

    public ProcessDescriptors Descriptors { get; }

    public DiskCalls Disk { get; }

    public ProcessCore Core { get; }

    public BusyLoops BusyLoops { get; }

    public LockWaits<HostedThread> LockWaits { get; } = new();

    public FileMappings Mappings { get; }

    public NamedMutexes Mutexes { get; } = new();

    /// <summary>See <see cref="HostedPlan.AllowedCalls"/>.</summary>
    public required IReadOnlyList<string> AllowedCalls { get; init; }

    /// <summary>See <see cref="RuntimeMeter"/>.</summary>
    public bool DisablesRuntimeMeter { get; init; }

    /// <summary>The task under which thread pool work items are scheduled.</summary>
    public SimulatedTask PoolTask { get; }

    public ProcessThreadPool Pool { get; }

    public ProcessTiming Timing { get; }

    public RaceFinder Races { get; }

    /// <summary>Null unless the run finds races.</summary>
    public RaceDetector? Detector { get; init; }

    /// <summary>Runs in place of <c>Main</c>. When it returns, the process exits without waiting for its threads.</summary>
    public Action? MainReplacement { get; set; }

    /// <summary>Set before the process starts, by an extension or for the leak checks of a service.</summary>
    public IProcessObserver? Observer { get; set; }

    public Random Randomness { get; }

    public HostedCommand Command { get; }

    /// <summary>Saves <see cref="Environment.ExitCode"/> while other processes run.</summary>
    public int ExitCode { get; set; }

    public ProcessAssemblies Assemblies { get; }

    public ProcessStatics Statics { get; }

    public ProcessActivity Activity { get; } = new();

    public HostedTrails Trails { get; }

    public ExceptionCauses Exceptions { get; }

    /// <summary>For use between steps only.</summary>
    public OwnCode OwnCode { get; }

    /// <summary>Null unless leak checks are enabled.</summary>
    public TimerStacks? TimerStacks { get; }

    /// <summary>The blocked threads.</summary>
    public IReadOnlyList<HostedThread> Waiting => _waiting;

    public override bool IsServer => HasListened || Activity.HostFailure is not null || Activity.HasRunHost();

    /// <summary>Runs the program. The task never completes: the exit is reported to the machine directly.</summary>
    public async Task RunAsync(CancellationToken stopRequested)
    {
        _threads.RunAs(this, () => new Thread(Main, MainStackBytes) { Name = "main" }.UnsafeStart());
        var stop = new TaskCompletionSource();
        using CancellationTokenRegistration registration =
            stopRequested.Register(static state => ((TaskCompletionSource)state!).TrySetResult(), stop);
        await stop.Task;
        TerminationSignal.Send(this);
        await new TaskCompletionSource().Task;
    }

    /// <summary>Registers and schedules a thread that the process has started.</summary>
    public HostedThread Adopt(Thread thread)
    {
        _ = Core.IdOf(thread);
        string name = thread.Name ?? "thread";
        var started = new HostedThread(name)
        {
            Process = this,
            Task = Incarnation.CreateTask($"thread {name}", CancellationToken.None),
            Strand = Races.Schedule?.Fork(),
            Actor = MemoryCalls.Fork(this, name),
            Origin = _checksLeaks ? new StackTrace(fNeedFileInfo: true) : null,
        };
        _started.Add(started);
        Observer?.OnThread(started);
        if (Observer?.HoldWork?.Invoke(() => Wake(started)) != true)
        {
            Wake(started);
        }

        return started;
    }

    /// <summary>Schedules the next firing of the process's timer queue.</summary>
    public void SetTimer(object timerQueue, uint milliseconds)
    {
        _timer?.Dispose();
        _timer = StartTimer(Timing.TimerDelay((int)Math.Min(milliseconds, int.MaxValue)), () => Pool.Queue(timerQueue, isUrgent: true));
    }

    /// <summary>Starts a timeout of the kernel. The callback runs in the simulator's scheduler loop, outside any hosted process.</summary>
    public ITimer StartTimer(int milliseconds, Action callback) => StartTimer(Timing.Timeout(milliseconds), callback);

    /// <summary>Starts a timer without slack.</summary>
    public ITimer StartTimer(TimeSpan delay, Action callback) =>
        Platform.Clock.CreateTimer(static state => ((Action)state!)(), callback, delay, Timeout.InfiniteTimeSpan);

    /// <summary>Blocks the calling thread while this fault is active on its machine.</summary>
    public void WaitDuring(SystemCallFault fault)
    {
        if (Shared.Faults.Strikes(Machine, fault))
        {
            _threads.Wait(() => !Shared.Faults.IsActive(Machine, fault), Timeout.Infinite, $"the end of {fault}");
        }
    }

    /// <summary>Reports a probe. If a script waits for it, the script acts before the calling thread continues.</summary>
    public void ReportProbe(Action<IProbes> report)
    {
        Shared.Faults.HasTriggered = false;
        report(Platform.Probes);
        if (Shared.Faults.HasTriggered && ThreadControl.Self is { Initializers: 0 })
        {
            _threads.Wait(static () => false, milliseconds: 1, "a step of a script");
        }
    }

    public void WaitUntil(Func<bool> condition, string what) => _threads.Wait(condition, Timeout.Infinite, what);

    public void AddWaiting(HostedThread thread) => _waiting.Add(thread);

    public override void OnListen()
    {
        base.OnListen();
        Activity.ObserveRequests(this);
    }

    public override void OnEvents(HostedSocket socket, SocketEvents events)
    {
        if (socket.Watch is { } data)
        {
            Descriptors.Events.Add(data, events);
        }
    }

    public override void CheckWaits()
    {
        if (!IsAlive)
        {
            return;
        }

        for (int i = 0; i < _waiting.Count; i++)
        {
            if (_waiting[i].Until is { } until && until())
            {
                _waiting[i].EndWait();
                _waiting[i].WokenBy ??= _threads.Latest?.Process == this ? _threads.Latest.Trail : null;
                Wake(_waiting[i--]);
            }
        }
    }

    /// <summary>Schedules a thread to continue.</summary>
    public void Wake(HostedThread thread)
    {
        _waiting.Remove(thread);
        thread.Task!.Post(static state => ((HostedThread)state!).Process!.Continue((HostedThread)state!), thread);
    }

    /// <summary>Describes where each blocked thread is waiting.</summary>
    public string DescribeThreads() => string.Join(
        Environment.NewLine,
        _waiting.Select(_threads.Describe).Concat(Pool.DescribeShortage()).Select(text => $"On {Machine.Name}, {text}"));

    /// <summary>Ends the process because of an unhandled exception.</summary>
    public void Fail(Exception exception)
    {
        ProcessStatics.RaiseUnhandled(exception);
        Descriptors.Console(ProcessDescriptors.StandardError)!.WriteLine($"Unhandled exception. {StackText.Of(exception)}");
        Exit(HostedExit.AbortCode, exception);
    }

    /// <summary>Implements <see cref="Environment.FailFast(string)"/>, which failed assertions also call.</summary>
    public void FailFast(string? message)
    {
        string stack = StackText.OfCaller();
        Descriptors.Console(ProcessDescriptors.StandardError)!.WriteLine($"Process terminated. {message}\n{stack}");
        Observer?.OnFailFast(message, stack);
        Exit(HostedExit.AbortCode);
    }

    /// <summary>Ends the process after the current step.</summary>
    public void Exit(int code, Exception? failure = null)
    {
        if (_exit is null)
        {
            _exit = new HostedExit(code, failure) { Fault = Trails.Current.Fault?.Since(Causes.Now - FaultMark.Lifetime) };
            PoolTask.Post(static state => ((HostedProcess)state!).End(), this);
        }
    }

    private void End()
    {
        Descriptors.FlushConsole();
        HostedExit exit = _exit!;
        _ended(_checksLeaks && _hasReturned && exit.Code == 0 ? exit with { Leftovers = Observer!.FindLeftovers(_started) } : exit);
        Machine.ExitHosted(_exit!.Failure);
    }

    private void Continue(HostedThread thread) => _threads.Run(thread);

    private void Main()
    {
        Pool.Configure();
        if (DisablesRuntimeMeter)
        {
            RuntimeMeter.Disable(Assemblies);
        }

        if (MainReplacement is not null)
        {
            MainReplacement();
            ThreadControl.Self!.HasEnded = true;
            Exit(0);
            return;
        }

        Environment.ExitCode = Assemblies.RunEntryPoint([.. Command.Arguments], Statics.Loaded) ?? Environment.ExitCode;
        HostedThread self = ThreadControl.Self!;
        _threads.Wait(() => !_threads.HasForegroundThread(self), Timeout.Infinite, "foreground threads to end");
        Statics.RaiseExit();
        self.HasEnded = true;
        _hasReturned = true;
        Exit(Environment.ExitCode);
    }
}
