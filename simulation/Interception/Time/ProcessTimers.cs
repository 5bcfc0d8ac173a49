using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Interception.Time;

/// <summary>Backs each timer of .NET with a simulated timer. Its callback is a step, as it would be a work item of the pool.</summary>
internal sealed class ProcessTimers
{
    private static readonly Type RealTimer = RuntimeMembers.Type(RuntimeTimers.TypeName);
    private static readonly FieldInfo StateField = RuntimeMembers.Field(RealTimer, "_state");

    private readonly Dictionary<object, SimulatedTimer> _timers = new(ReferenceEqualityComparer.Instance);

    public void Change(Incarnation process, object timer, uint dueMilliseconds, uint periodMilliseconds)
    {
        if (!_timers.TryGetValue(timer, out SimulatedTimer? simulated))
        {
            object? state = StateField.GetValue(timer);
            bool belongsToProcess = process.World.Scheduler.Current is { BelongsToProcess: true };
            _timers[timer] = simulated =
                new SimulatedTimer(process, _ => Fire(belongsToProcess ? process.OwnTask : process.TimerTask, timer), state)
            {
                IsHousekeeping = belongsToProcess ? static () => true
                    : state is not Task && RuntimeTimers.OwnerOf(timer) is { } owner && IsOfDotNet(owner) ? () => !CallsUser(state) : null,
                Source = (timer, RuntimeTimers.CallbackOf(timer), state),
            };
        }

        simulated.Change(RuntimeTimers.TimeOf(dueMilliseconds), RuntimeTimers.TimeOf(periodMilliseconds));
    }

    public void Delete(object timer)
    {
        _timers.Remove(timer, out SimulatedTimer? simulated);
        simulated?.Dispose();
    }

    private static void Fire(SimulatedTask owner, object timer)
    {
        RuntimeTimers.MarkQueued(timer);
        owner.Post(static item => PoolSteps.Execute(item!), timer);
    }

    // The core library's own timers cancel a token or signal a PeriodicTimer; a method that waits for that is found as such. Other parts of
    // .NET clean their pools and caches with internal classes.
    private static bool IsOfDotNet(Type owner) => DotNetCode.Includes(owner.Assembly)
        && (owner.Assembly == RealTimer.Assembly || !owner.IsPublic);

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
