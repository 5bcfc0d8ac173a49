// On a patched runtime, all that a program can reach belongs to the run that has its thread. Every API of .NET ends in a few internal
// methods, so code in packages and in the shared framework needs no change: the detours of those methods ask this object.
//
// What no detour answers ends in a native call, which is refused unless it is known to be harmless. So nothing real changes.

using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Protocols.Amqp;
using SimGraph.Rules.Protocols.MongoDb;
using SimGraph.Rules.Protocols.MySql;
using SimGraph.Rules.Protocols.PostgreSql;
using SimGraph.Rules.Protocols.Redis;
using SimGraph.Runtime;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Interception.Hosts;
using SimGraph.Simulation.Interception.Native;
using SimGraph.Simulation.Interception.Processes;
using SimGraph.Simulation.Interception.Programs;
using SimGraph.Simulation.Interception.Races;
using SimGraph.Simulation.Interception.Threads;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Interception;

/// <summary>The threads, timers, sockets, files and static fields of one run. Each part is created when the run first needs it.</summary>
internal sealed class InterceptedRun : IInterception, ILibraryRun
{
    // No real descriptor is this high. So a finalizer that uses a simulated handle has no effect on the real computer.
    private const int FirstHandle = 0x4000_0000, HandleStep = 4;
    private const ulong SharedConstructor = ulong.MaxValue;

    private static readonly nint[] AllDetours = Prepare();

    private readonly List<(SafeHandle Handle, object Value)?> _handles = [];
    private readonly Dictionary<nint, object> _parts = [];
    private readonly Dictionary<ulong, InterceptedRandom> _numbers = [];
    private Incarnation? _harness;
    private SharedKernel? _kernel;

    private InterceptedRun(World world)
    {
        World = world;
        world.Trace.Observer = Causes = new RunCauses(world) { MarksExits = true };
        Caught = new CaughtExceptions(this);
        Baton = new Baton(this);
        Waits = new ThreadWaits(this);
        (Preemptions, Stalls, LockOrder) = (new Preemptions(this), new Stalls(this), new LockOrderCheck(this));
        Pool = new PoolSteps(world, world.Tasks!);
        Continuations = new InlineContinuations(world, world.Tasks!);
    }

    public static InterceptedRun Current => (InterceptedRun)PatchedRuntime.Current!;

    public nint[] Detours => AllDetours;

    public World World { get; }

    public RunCauses Causes { get; }

    public CaughtExceptions Caught { get; }

    public Baton Baton { get; }

    public ThreadWaits Waits { get; }

    public Preemptions Preemptions { get; }

    public Stalls Stalls { get; }

    public LockOrderCheck LockOrder { get; }

    /// <summary>Null unless the run preempts threads at plain accesses, or looks for data races.</summary>
    public RunAccesses? Accesses { get; private set; }

    public ReachedCode Reached { get; } = new();

    public LockEntries Entries { get; } = new();

    public PoolSteps Pool { get; }

    public InlineContinuations Continuations { get; }

    /// <summary>
    /// Selects the random numbers and hash codes of the running code. Each static constructor has its own, because it must not shift those
    /// of its caller: only the first run executes one that is shared, or that a shared cache of .NET stands in front of.
    /// </summary>
    public ulong Seed => World.Options.Seed ^ (StaticFields.IsInSharedInitializer ? SharedConstructor : Baton.EnsureSelf().Constructor);

    public InterceptedRandom Random => Seed is var seed && _numbers.TryGetValue(seed, out InterceptedRandom? known) ? known
        : _numbers[seed] = NewRandom(seed);

    /// <summary>The step on which random numbers depend. The removal of a preemption must not change those of all later steps.</summary>
    public long Turn => World.Scheduler.Turn - Stalls.Resumptions;

    public SharedKernel Kernel => _kernel ??= new(World, static () => { }) { Writers = null, Causes = Causes };

    /// <summary>The process whose code is running. A call outside every process belongs to the scenario.</summary>
    public SimulatedProcess Process => ProcessOf(World.RunningProcess ?? _harness!);

    public MachineProgram Caller => Process.Program;

    public SimulatedProcess ProcessOf(Incarnation process) =>
        (SimulatedProcess)(process.Intercepted ??= new SimulatedProcess(this, process));

    public string? FindProject(string project) => ProgramPaths.FindProject(project);

    public Func<IPlatform, CancellationToken, Task> ProgramOf(
        string path, IEnumerable<string> arguments, IReadOnlyDictionary<string, string> variables, (string Own, string Working) folders,
        Assembly tests) => new BuiltProgram(tests, path, arguments, folders) { Variables = variables };

    /// <summary>The task of the running code, even in the callback of a timer.</summary>
    public SimulatedTask EnsureTask() => World.Scheduler.Current ?? Process.Incarnation.EnsureTimerTask();

    public static IInterception Create(World world) => new InterceptedRun(world);

    public static IProtocol[] Protocols() =>
        [new PostgresProtocol(), new RedisProtocol(), new AmqpProtocol(), new MySqlProtocol(), new MongoProtocol()];

    /// <summary>Calls .NET as code outside all runs does.</summary>
    public static T Really<T>(Func<T> call)
    {
        using var real = new RealScope();
        return call();
    }

    /// <summary>Keeps the time for rewriting an assembly from counting as that of a step. Any thread may call it.</summary>
    public static IDisposable? PauseWatchdog() => (PatchedRuntime.Current as InterceptedRun)?.World.Watchdog?.Pause();

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = nameof(MemberwiseClone))]
    public static extern object Copy(object original);

    public SchedulerEnd Drive(Func<SchedulerEnd> loop)
    {
        _harness = World.Harness.Process;
        Preemptions.Begin();
        Accesses = RunAccesses.Of(this);
        PatchedRuntime.CountRuns(1);
        PatchedRuntime.CountWatchers(Accesses is null ? 0 : 1);
        CultureDetours.ForgetCultureOfTest();
        int exitCode = Environment.ExitCode;
        try
        {
            using PatchedRuntime.Scope simulated = PatchedRuntime.Use(this);
            return Baton.Drive(loop);
        }
        finally
        {
            // The runtime itself implements this property, so only the calls in rewritten code are redirected.
            Environment.ExitCode = Environment.ExitCode == 0 ? 0 : exitCode;
            IEnumerable<object?> owned = _parts.Values.Concat(_handles.Select(static one => one?.Value));
            owned.OfType<IDisposable>().ToList().ForEach(static one => one.Dispose());
            PatchedRuntime.CountRuns(-1);
            PatchedRuntime.CountWatchers(Accesses is null ? 0 : -1);
        }
    }

    public Task StartAsync(Incarnation process, Func<Task> program)
    {
        Part<ProcessTable>().Start(process);
        RunThread self = Baton.EnsureSelf();
        self.IsMain = true;
        try
        {
            return program();
        }
        finally
        {
            (self.IsMain, self.Settings) = (false, null);
        }
    }

    public Action Begin(MachineFaultKind kind, Machine machine) => Kernel.Faults.Begin(kind, machine);

    public void NoteThrown(Incarnation process, Exception exception) => Caught.OnThrown(process, exception);

    public bool Explains(Incarnation process, Exception exception) => ProcessOf(process).Trails.CauseOf(exception) is not null;

    public bool IsDisturbed(Incarnation process, TimeSpan within) =>
        FaultTrail.OfWait(ProcessOf(process).Trails.Causes, World.Now - within) is not null;

    public Task RecoverAsync() => Part<LastingErrors>().WaitAsync(this);

    public RunResult Explain(RunResult result) => Part<ScenarioReads>().Explain(_kernel?.Refusals.Explain(result) ?? result) with
    {
        Races = [.. Accesses?.Races?.Found ?? []],
        OpposedRequests = [.. LockOrder.Opposed],
        Reached = Reached.All,
    };

    /// <summary>Returns the part of the run that has this type. If it is disposable, it is disposed when the run is over.</summary>
    public T Part<T>()
        where T : class, new()
    {
        nint type = typeof(T).TypeHandle.Value;
        return (T)(_parts.TryGetValue(type, out object? known) ? known : _parts[type] = new T());
    }

    /// <summary>Fails the run with the line of the caller, and never returns.</summary>
    /// <param name="action">What the call would do, such as "starts a real process".</param>
    /// <param name="instead">The advice.</param>
    [DoesNotReturn]
    public Exception Refuse(string action, string instead = EscapeAdvice.RunsUnchanged)
    {
        string message = Really(() => OutsideCall.Find() is var call
            ? $"{call.Name} {action}: {call.Place ?? World.DescribeRunner()} ({instead}). Stack:\n{call.Stack}" : string.Empty);
        World.Fail(ViolationClass.Nondeterminism, Escapes.Name, message);
        throw Waits.WaitForever();
    }

    /// <summary>Creates a handle that owns nothing real, and stands for a simulated socket or file.</summary>
    public T AddHandle<T>(object value, Func<nint, T> create)
        where T : SafeHandle
    {
        T handle = create(FirstHandle + (HandleStep * _handles.Count));
        _handles.Add((handle, value));
        return handle;
    }

    /// <summary>Returns what a handle stands for; null if it is real, closed, or of another run.</summary>
    public object? Find(SafeHandle handle) => EntryOf(handle.DangerousGetHandle()) is var (known, value) && known == handle ? value : null;

    public SafeHandle? HandleOf(nint number) => EntryOf(number)?.Handle;

    public void Remove(SafeHandle handle) => _handles[(int)(handle.DangerousGetHandle() - FirstHandle) / HandleStep] = null;

    public static bool IsSimulated(SafeHandle handle) => handle.DangerousGetHandle() is >= FirstHandle and < int.MaxValue;

    private static nint[] Prepare()
    {
        OpenSslNumbers.Install();
        nint[] detours = PatchedRuntime.DetoursIn(typeof(InterceptedRun).Assembly, PatchedFiles.RunField)!;

        // The static constructor of these detours must not need one of them.
        RuntimeHelpers.RunClassConstructor(typeof(LoadDetours).TypeHandle);
        RuntimeMembers.Field(RuntimeMembers.Type(PatchedFiles.AlwaysType), PatchedFiles.RunField).SetValue(null, detours);
        return detours;
    }

    private InterceptedRandom NewRandom(ulong seed) => new(seed, () => Turn);

    private (SafeHandle Handle, object Value)? EntryOf(nint number) =>
        number >= FirstHandle && (number - FirstHandle) / HandleStep is var index && index < _handles.Count ? _handles[(int)index] : null;
}
