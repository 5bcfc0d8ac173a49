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

    private readonly Dictionary<object, SimulatedTimer> _timers = new(ReferenceEqualityComparer.Instance);

    /// <summary>
    /// Returns the value that an environment variable has in a run; null for its real one. A default host watches its settings with a
    /// thread. This variable makes it use a timer instead, which <see cref="Change"/> ignores, because real files are not part of a run.
    /// </summary>
    public static string? VariableOf(string? name) => name == "DOTNET_USE_POLLING_FILE_WATCHER" ? "1" : null;

    public object? Change(Incarnation process, object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        if (IsClosedField.GetValue(timer) is true)
        {
            return null;
        }

        if (!_timers.TryGetValue(timer, out SimulatedTimer? simulated))
        {
            Type? owner = ((Delegate)CallbackField.GetValue(timer)!).Method.DeclaringType;
            if (owner?.FullName == FileWatcher)
            {
                return true;
            }

            object? state = StateField.GetValue(timer);
            void Fire(object? _) => process.TimerTask.Post(static item => PoolSteps.Execute(item!), timer);
            _timers[timer] = simulated = new SimulatedTimer(process, Fire, state)
            {
                IsHousekeeping = state is not Task && IsHousekeeping(timer, owner),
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

    // The core library's own timers cancel a token or signal a PeriodicTimer; a method that waits for that is found as such. Other parts
    // of .NET capture the caller's ExecutionContext if they call back, as System.Timers.Timer does, but not to clean their own pools.
    private static bool IsHousekeeping(object timer, Type? owner) => owner is not null && DotNetCode.Includes(owner.Assembly)
        && (owner.Assembly == RealTimer.Assembly || ContextField.GetValue(timer) is null);

    private static TimeSpan TimeOf(uint milliseconds) =>
        milliseconds == uint.MaxValue ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(milliseconds);
}
