using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Sockets;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Native;

/// <summary>One execution of a native program, with all processes that it starts.</summary>
internal sealed class NativeProgram(Machine machine, IPlatform platform, SharedKernel shared, NativeCommand command, IProgramOutput output)
    : MachineProgram(machine, platform, shared)
{
    /// <summary>The deadline of a wait without a timeout.</summary>
    public const long Never = long.MaxValue;

    private readonly Dictionary<Type, object> _states = [];

    /// <summary>Reports new readiness, for edge-triggered waits.</summary>
    public event Action<OpenFile, SocketEvents>? Events;

    /// <summary>Raised once, after all processes have ended, to free real resources.</summary>
    public event Action? Ended;

    public NativeCommand Command => command;

    public IProgramOutput Output => output;

    public Random Random { get; } = platform.Random.Get("native");

    /// <summary>Nanoseconds on the monotonic clock of a machine that started an hour before the run.</summary>
    public long Now => (Platform.Clock.GetTimestamp() + TimeSpan.TicksPerHour) * TimeSpan.NanosecondsPerTick;

    /// <summary>Nanoseconds since 1970.</summary>
    public long WallTime => (Platform.Clock.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;

    /// <summary>Returns the state that an area of system calls keeps for this program.</summary>
    public T State<T>(Func<NativeProgram, T> create)
        where T : class => (T)(_states.GetValueOrDefault(typeof(T)) ?? (_states[typeof(T)] = create(this)));

    public ITimer StartTimer(long nanoseconds, Action action, long period = 0) => throw new NotImplementedException();

    /// <summary>Starts a further process, and returns its exit code. Cancellation kills its process group.</summary>
    public Task<int> RunAsync(NativeCommand further, IProgramOutput destination, CancellationToken cancellationToken = default) =>
        throw new NotImplementedException();

    /// <summary>Ends the run because a call is not simulated. Returns the result for the handler.</summary>
    public long Refuse(SystemCall call, string? detail = null) => throw new NotImplementedException();

    public void Release() => Ended?.Invoke();

    public override void CheckWaits() => throw new NotImplementedException();

    public override void OnEvents(HostedSocket socket, SocketEvents events) => Events?.Invoke(socket, events);
}
