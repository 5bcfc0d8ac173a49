using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel.Interception;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Recognizes the timers that run no code of the user or of a package, and so may outlive a stop.</summary>
internal static class IdleTimers
{
    /// <summary>Whether the state of a timer is a delay for which nothing waits, as after it has lost a <c>Task.WhenAny</c>.</summary>
    public static bool IsAbandonedDelay(object? state) => (state as Task ?? (state as DelayWait)?.Task) is { } delay
        && (!TaskInternals.IsAwaited(delay) || TaskInternals.HasLostItsContinuations(delay));

    /// <summary>Whether .NET has set one of its <see cref="RuntimeTimers"/> for itself.</summary>
    /// <remarks>
    /// The core library's own timers cancel a token or signal a PeriodicTimer; a method that waits for that is found as such. Other parts
    /// of .NET clean their pools and caches with internal classes.
    /// </remarks>
    public static bool IsOfDotNet(object timer, object? state) => state is not Task && RuntimeTimers.OwnerOf(timer) is { } owner
        && DotNetCode.Includes(owner.Assembly) && (owner.Assembly == typeof(Timer).Assembly || !owner.IsPublic);

    /// <summary>Whether the state of a timer is a CancellationTokenSource on whose token the user has registered a callback.</summary>
    public static bool CallsUser(object? state)
    {
        object? node = RuntimeMembers.Read(RuntimeMembers.Read(state as CancellationTokenSource, "_registrations"), "Callbacks");
        while (node is not null && !Resumptions.IsOfProgram(CallbackOf(node)?.Method))
        {
            node = RuntimeMembers.Read(node, "Next");
        }

        return node is not null;
    }

    // Register passes an action without parameters as the state of its own callback.
    private static Delegate? CallbackOf(object registration) =>
        RuntimeMembers.Read(registration, "CallbackState") as Delegate ?? RuntimeMembers.Read(registration, "Callback") as Delegate;
}
