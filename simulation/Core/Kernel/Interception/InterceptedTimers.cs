using System.Reflection;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Backs each timer of .NET with a simulated timer. Its callback is a step, as it would be a work item of the pool.</summary>
internal sealed class InterceptedTimers
{
    private const string FileWatcher = "Microsoft.Extensions.FileProviders.Physical.PhysicalFilesWatcher";

    private static readonly Type RealTimer = RuntimeMembers.Type("System.Threading.TimerQueueTimer");
    private static readonly FieldInfo CallbackField = RuntimeMembers.Field(RealTimer, "_timerCallback");
    private static readonly FieldInfo StateField = RuntimeMembers.Field(RealTimer, "_state");
    private static readonly FieldInfo ContextField = RuntimeMembers.Field(RealTimer, "_executionContext");
    private static readonly FieldInfo IsClosedField = RuntimeMembers.Field(RealTimer, "_canceled");
    private static readonly FieldInfo DueTimeField = RuntimeMembers.Field(RealTimer, "_dueTime");
    private static readonly FieldInfo WasQueuedField = RuntimeMembers.Field(RealTimer, "_everQueued");

    private readonly Dictionary<object, SimulatedTimer> _timers = new(ReferenceEqualityComparer.Instance);

    /// <summary>
    /// Returns the value that an environment variable has in a run; null for its real one. A default host watches its settings with a
    /// thread. This variable makes it use a timer instead, which <see cref="Change"/> ignores, because real files are not part of a run.
    /// </summary>
    public static string? VariableOf(string? name) => name == "DOTNET_USE_POLLING_FILE_WATCHER" ? "1" : null;

    /// <summary>Whether a timer is closed, or is running on the real clock, and so belongs to code outside the run.</summary>
    public static bool StaysReal(object timer) =>
        IsClosedField.GetValue(timer) is true || DueTimeField.GetValue(timer) is not uint.MaxValue;

    public static bool WatchesFiles(object timer) => OwnerOf(timer)?.FullName == FileWatcher;

    /// <summary><c>CancellationTokenSource.TryReset</c> must not reuse a source whose callback is on its way.</summary>
    public static void MarkQueued(object timer) => WasQueuedField.SetValue(timer, true);

    public static TimeSpan TimeOf(uint milliseconds) =>
        milliseconds == uint.MaxValue ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(milliseconds);

    public object? Change(Incarnation process, object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        if (StaysReal(timer))
        {
            return null;
        }

        if (!_timers.TryGetValue(timer, out SimulatedTimer? simulated))
        {
            if (WatchesFiles(timer))
            {
                return true;
            }

            object? state = StateField.GetValue(timer);
            _timers[timer] = simulated = new SimulatedTimer(process, _ => Fire(process, timer), state)
            {
                IsHousekeeping = state is not Task && IsOfDotNet(timer, OwnerOf(timer)) ? () => !CallsUser(state) : null,
            };
        }

        simulated.Change(TimeOf(dueMilliseconds), TimeOf(periodMilliseconds));
        return true;
    }

    public object? Delete(object timer)
    {
        _timers.Remove(timer, out SimulatedTimer? simulated);
        simulated?.Dispose();
        return null;
    }

    private static Type? OwnerOf(object timer) => ((Delegate)CallbackField.GetValue(timer)!).Method.DeclaringType;

    private static void Fire(Incarnation process, object timer)
    {
        MarkQueued(timer);
        process.TimerTask.Post(static item => PoolSteps.Execute(item!), timer);
    }

    // The core library's own timers cancel a token or signal a PeriodicTimer; a method that waits for that is found as such. Other parts of
    // .NET clean their pools and caches with internal classes, and do not capture the caller's ExecutionContext for that.
    private static bool IsOfDotNet(object timer, Type? owner) => owner is not null && DotNetCode.Includes(owner.Assembly)
        && (owner.Assembly == RealTimer.Assembly || (!owner.IsPublic && ContextField.GetValue(timer) is null));

    // Whether the state of a timer is a CancellationTokenSource on whose token the user has registered a callback.
    private static bool CallsUser(object? state)
    {
        object? node = RuntimeMembers.Read(RuntimeMembers.Read(state as CancellationTokenSource, "_registrations"), "Callbacks");
        while (node is not null && !CallSites.IsOwn(CallbackOf(node)?.Method.DeclaringType))
        {
            node = RuntimeMembers.Read(node, "Next");
        }

        return node is not null;
    }

    // Register passes an action without parameters as the state of its own callback.
    private static Delegate? CallbackOf(object registration) =>
        RuntimeMembers.Read(registration, "CallbackState") as Delegate ?? RuntimeMembers.Read(registration, "Callback") as Delegate;
}
