// A waiting method is resumed by whatever refers to its continuation: a task, a channel, a token, the state of a timer. This class follows
// those references. It enters only the classes with which .NET passes signals on, because an object of the program leads to all others.

using System.Reflection;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Finds the tasks that a signal completes or resumes, directly or through other tasks.</summary>
internal static class Resumptions
{
    private static readonly string[] Namespaces =
        ["System.Threading", "System.Runtime.CompilerServices", "System.Collections", "System.IO.Pipelines"];

    // These lead back to the cause of a wait, or to all work of the process.
    private static readonly Type[] Contexts =
    [
        typeof(CancellationToken), typeof(CancellationTokenRegistration), typeof(ITimer), typeof(Thread), typeof(ExecutionContext),
        typeof(SynchronizationContext), typeof(TaskScheduler),
    ];

    /// <summary>Returns the nearest tasks first. A signal that is a task is among them.</summary>
    public static IEnumerable<Task> Of(params IEnumerable<object?> signals) => References.From(signals, PartsOf).OfType<Task>();

    /// <summary>Returns the first callback of the user or of a package that a signal would call; null if there is none.</summary>
    public static MethodInfo? CallbackOf(params IEnumerable<object?> signals) =>
        References.From(signals, static part => part is Task ? [] : PartsOf(part)).OfType<Delegate>()
            .Select(static callback => callback.Method).FirstOrDefault(IsOfProgram);

    /// <summary>A callback of the platform only ends a wait, such as that for a connection.</summary>
    public static bool IsOfProgram(MethodInfo? callback) =>
        CallSites.IsOwn(callback?.DeclaringType) && callback!.Module != typeof(Runtime.IPlatform).Module;

    public static bool PassesSignals(Type type) => DotNetCode.Includes(type.Assembly) && !Array.Exists(Contexts, type.IsAssignableTo)
        && Array.Exists(Namespaces, name => type.Namespace?.StartsWith(name, StringComparison.Ordinal) is true);

    private static IEnumerable<object?> PartsOf(object signal) => signal switch
    {
        Task { IsCompleted: true } => [],
        Task task => [.. TaskInternals.ContinuationsOf(task), .. ConsumerOf(TaskInternals.StateMachineOf(task))],
        Delegate callback => callback.GetInvocationList().Select(static one => one.Target),
        System.Timers.Timer timer => References.PartsOf(timer).OfType<Delegate>(),
        _ => signal is Array || PassesSignals(signal.GetType()) ? References.PartsOf(signal) : [],
    };

    // An async iterator resumes its consumer through a struct in its state machine.
    private static IEnumerable<object?> ConsumerOf(object? machine) =>
        RuntimeMembers.Read(machine, "<>v__promiseOfValueOrEnd") is { } promise ? [promise] : [];
}
