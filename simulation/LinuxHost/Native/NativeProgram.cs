// The machine stops when its first process ends, and an end by signal n has the exit code 128 + n.

using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Hosting.Native.Processes;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Runtime;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native;

/// <summary>One execution of a native program, with all processes that it starts.</summary>
/// <param name="machine">A booted machine. The program lives as long as the machine's current incarnation.</param>
/// <param name="platform">The platform of that machine.</param>
/// <param name="shared">The state of the run.</param>
/// <param name="command">The first process.</param>
/// <param name="output">Receives its console output.</param>
internal sealed class NativeProgram(Machine machine, IPlatform platform, SharedKernel shared, NativeCommand command, IProgramOutput output)
    : MachineProgram(machine, platform, shared)
{
    /// <summary>The deadline of a wait without a timeout.</summary>
    public const long Never = long.MaxValue;

    public const string UnsupportedCall = "hosted.unsupported-call";
    public const string CannotTrace = "hosted.cannot-trace";

    // The exit code of a shell for a program that does not start.
    private const int NotStarted = 127;

    private readonly Dictionary<Type, object> _states = [];
    private readonly List<ConsoleStream> _consoles = [];
    private Tracer? _tracer;
    private int _lastId = 99;
    private bool _isReleased;

    /// <summary>Raised once, after all processes have ended, to free real resources.</summary>
    public event Action? Ended;

    public NativeCommand Command => command;

    /// <summary>Whether an earlier start of the command has listened. Some servers end a failed recovery with the exit code 0.</summary>
    public bool HasServedBefore { get; set; }

    public override bool IsServer => HasListened || HasServedBefore;

    public IProgramOutput Output => output;

    public NativeActivity Activity { get; init; } = new();

    /// <summary>Whether the run has .NET programs, whose threads take turns in running the scheduler.</summary>
    public bool SharesScheduler { get; init; } = true;

    public Random Random { get; } = platform.Random.Get("native");

    /// <summary>Nanoseconds on the monotonic clock of a machine that started an hour before the run.</summary>
    public long Now => (Machine.Clock.MonotonicTicks + TimeSpan.TicksPerHour) * TimeSpan.NanosecondsPerTick;

    /// <summary>Nanoseconds since 1970.</summary>
    public long WallTime => (Machine.Clock.WallTime.UtcTicks - DateTimeOffset.UnixEpoch.UtcTicks) * TimeSpan.NanosecondsPerTick;

    /// <summary>The processes that run or wait to be reaped, oldest first.</summary>
    public List<NativeProcess> Processes { get; } = [];

    /// <summary>The blocked threads.</summary>
    public List<NativeThread> Waiting { get; } = [];

    /// <summary>Counts the timeouts and timers that will make a thread run.</summary>
    public int ArmedTimers { get; set; }

    /// <summary>Counts the steps of all threads.</summary>
    public long Steps { get; set; }

    public Tracer Tracer => _tracer ??= new Tracer(Machine.World.Scheduler, SharesScheduler);

    public TrappedInstructions Instructions { get; } = new();

    public CallLog? Log { get; } = CallLog.FromEnvironment();

    public ChoiceSite QuantumSite { get; } = machine.World.Site("native.quantum");

    /// <summary>Returns the monotonic time after a delay. It is always before <see cref="Never"/>.</summary>
    public long After(long nanoseconds) => Now + Math.Min(nanoseconds, Never - 1 - Now);

    public int NextId() => ++_lastId;

    /// <summary>Returns the state that an area of system calls keeps for this program.</summary>
    public T State<T>(Func<NativeProgram, T> create)
        where T : class => (T)(_states.GetValueOrDefault(typeof(T)) ?? (_states[typeof(T)] = create(this)));

    public ITimer StartTimer(long nanoseconds, Action action, long period = 0)
    {
        var timer = new NativeTimer(this, action);
        timer.Set(After(nanoseconds), period);
        return timer;
    }

    /// <summary>
    /// Runs the first process, and returns its exit code, or 128 plus the signal that ended it. The caller then ends the machine's
    /// incarnation, which kills the other processes.
    /// </summary>
    public async Task<int> RunAsync(CancellationToken stopRequested)
    {
        _ = Incarnation.Exited.ContinueWith(
            _ => OnMachineEnded(), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
        if (Start(command, output) is not { } first)
        {
            return NotStarted;
        }

        using CancellationTokenRegistration stop = stopRequested.Register(() => first.Signals.Send(new SignalInfo(command.StopSignal)));
        int code = await first.Ended;
        _consoles.ForEach(static console => console.Flush());
        return code;
    }

    /// <summary>
    /// Starts a further process, as <c>docker exec</c> does, and returns its exit code: 137 if the machine stops first. Cancellation kills
    /// its process group.
    /// </summary>
    public async Task<int> RunAsync(NativeCommand further, IProgramOutput destination, CancellationToken cancellationToken = default)
    {
        if (!IsAlive || Start(further, destination) is not { } process)
        {
            return IsAlive ? NotStarted : 128 + Signals.Kill;
        }

        using CancellationTokenRegistration kill = cancellationToken.Register(() =>
            Processes.FindAll(member => member.Group == process.Id).ForEach(static member => member.Terminate(Signals.Kill)));
        return await process.Ended;
    }

    /// <summary>Ends the run because a call is not simulated. Returns the result for the handler.</summary>
    public long Refuse(SystemCall call, string? detail = null)
    {
        Machine.Fail(
            ViolationClass.Harness, UnsupportedCall,
            $"{Path.GetFileName(call.Process.Executable)} on {Machine.Name} makes the system call {CallNames.Of(call.Number)}"
                + $"{(detail is null ? null : $" ({detail})")}, which is not simulated");
        return -ErrorNumber.NotImplemented;
    }

    public void Fail(TracingException exception)
    {
        // In a scenario, the watchdog kills a process whose step does not end.
        if (Machine.World.Watchdog?.Overdue is { } overdue)
        {
            Machine.Fail(overdue.Class, overdue.Name, $"a native program on {Machine.Name} computes without end, and makes no system call");
            return;
        }

        Machine.Fail(ViolationClass.Harness, CannotTrace, $"{Machine.Name} cannot run: {exception.Message}");
    }

    /// <summary>Kills the real processes and frees the real resources, when the machine stops or the run has ended.</summary>
    public void Release()
    {
        if (!_isReleased)
        {
            _isReleased = true;
            Processes.ForEach(static process => process.KillRealProcess());
            _tracer?.Dispose();
            Ended?.Invoke();
        }
    }

    public override void CheckWaits()
    {
        for (int i = 0; i < Waiting.Count && !_isReleased; i++)
        {
            if (Waiting[i].CanWake)
            {
                Waiting[i--].Wake();
            }
        }
    }

    private void OnMachineEnded()
    {
        Release();
        Processes.ForEach(static process => process.Abandon());
    }

    private NativeProcess? Start(NativeCommand started, IProgramOutput destination)
    {
        var process = new NativeProcess(this, NextId(), DescriptorCalls.Standard(Machine, destination), started.WorkingFolder);
        try
        {
            process.Leader = Tracer.Run(() => TraceeLauncher.Start(Tracer));
            Processes.Add(process);
            var thread = new NativeThread(process, process.Id, process.Leader);
            if (ExecCalls.Start(thread, started) is { } error)
            {
                destination.Write(Machine.World.Now, Machine.Name, isError: true, $"{started.Program} does not start: {error}");
                process.KillRealProcess();
                Processes.Remove(process);
                return null;
            }

            _consoles.AddRange(_consoles.Count > 0 ? [] : [.. Enumerable.Range(1, 2).Select(process.Descriptors.Get<ConsoleStream>)!]);
            thread.Start();
            return process;
        }
        catch (TracingException exception)
        {
            Fail(exception);
            return null;
        }
    }
}
