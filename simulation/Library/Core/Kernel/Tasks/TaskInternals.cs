// .NET has no public way to list the async methods that wait, or to ask whether the exception of a task was observed. This class reads
// the private members that debuggers read for the same purpose. TrackingGap tests that a runtime still has them.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using static SimGraph.Simulation.Kernel.RuntimeMembers;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>Reads the private state of tasks, async state machines and continuations.</summary>
internal static class TaskInternals
{
    private const BindingFlags OfInstance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
    private const int WrappersMax = 6;

    private static readonly ConcurrentDictionary<(Type Type, string Prefix), FieldInfo[]> Fields = new();
    private static readonly ConcurrentDictionary<Type, FieldInfo[]> Awaiters = new();
    private static readonly FieldInfo InstrumentationFlags =
        Field(Type("System.Runtime.CompilerServices.AsyncInstrumentation"), "s_activeFlags");

    private static readonly FieldInfo DelegateField = Field(typeof(Task), "m_action");
    private static readonly FieldInfo ContinuationField = Field(typeof(Task), "m_continuationObject");
    private static readonly FieldInfo PropertiesField = Field(typeof(Task), "m_contingentProperties");

    /// <summary>Returns the state machine in the task of an async method; null for other objects.</summary>
    public static object? StateMachineOf(object? task) => Read(task, "StateMachine");

    /// <summary>Whether a task is that of an async method. Most methods of .NET use runtime-async, and have no state machine.</summary>
    public static bool IsOfMethod(Task task) => RuntimeAsyncFrame.IsTask(task.GetType()) || StateMachineOf(task) is not null;

    /// <summary>Returns the task or other source that the async method of a task awaits; null for other tasks.</summary>
    public static object? AwaitedIn(Task task) =>
        StateMachineOf(task) is { } machine ? AwaitedBy(machine) : RuntimeAsyncFrame.AwaitedIn(task);

    /// <summary>Returns the values of the variables that the async method of a task keeps while it waits.</summary>
    public static IEnumerable<object?> VariablesOf(Task task) => StateMachineOf(task) is { } machine ? References.PartsOf(machine)
        : RuntimeAsyncFrame.In(task).SelectMany(static frame => RuntimeAsyncFrame.VariablesIn(frame.State));

    /// <summary>Returns the number of the await at which a state machine is suspended; null while it runs, and after its end.</summary>
    public static int? AwaitNumberOf(object stateMachine) => Read(stateMachine, "<>1__state") is int state and >= 0 ? state : null;

    /// <summary>Whether a state machine is known to be running, or to have ended.</summary>
    public static bool IsRunning(object stateMachine) => Read(stateMachine, "<>1__state") is int and < 0;

    /// <summary>Returns the task or other source that a suspended state machine awaits.</summary>
    public static object? AwaitedBy(object stateMachine) => Awaiters.GetOrAdd(stateMachine.GetType(), AwaitersIn)
        .Select(field => FirstReferenceIn(field.GetValue(stateMachine)))
        .FirstOrDefault(static awaited => awaited is not null);

    /// <summary>Returns the source behind a task of <c>ValueTask.AsTask</c>; null for other tasks.</summary>
    public static object? SourceOf(Task task) => Read(task, "_source");

    /// <summary>Returns the first async method for which <c>WaitAsync</c>, or <c>Task.WhenAny</c> of two tasks, still waits.</summary>
    public static Task? MethodIn(Task task) =>
        PartsOf(task, FieldsOf(task, "_task")).FirstOrDefault(static part => !part.IsCompleted && IsOfMethod(part));

    /// <summary>Returns the tasks of <c>ValueTask.AsTask</c> that a combinator waits for. The runtime announces none of them.</summary>
    public static IEnumerable<Task> AdaptersIn(Task task) =>
        FieldsOf(task, "_task") is [_, ..] fields ? PartsOf(task, fields).Where(static part => SourceOf(part) is not null) : [];

    /// <summary>Returns what a task of <c>Task.Run</c> will execute.</summary>
    public static Delegate? DelegateOf(Task task) => DelegateField.GetValue(task) as Delegate;

    /// <summary>Makes a task that has not begun do nothing.</summary>
    public static void DropDelegate(Task task) => DelegateField.SetValue(task, null);

    /// <summary>Returns the first exception of a faulted task, unless code has awaited the task or read its exception.</summary>
    public static Exception? UnobservedExceptionOf(Task task)
    {
        object? holder = task.IsFaulted ? Read(PropertiesField.GetValue(task), "m_exceptionsHolder") : null;
        return Read(holder, "m_isHandled") is false && Read(holder, "m_faultExceptions") is List<ExceptionDispatchInfo> exceptions
            ? exceptions.Select(static info => info.SourceException).FirstOrDefault(static one => one is not OperationCanceledException)
            : null;
    }

    /// <summary>Returns the exception that has cancelled a task; null if there is none.</summary>
    public static Exception? CancellationOf(Task task) => !task.IsCanceled ? null
        : (Read(Read(PropertiesField.GetValue(task), "m_exceptionsHolder"), "m_cancellationException") as ExceptionDispatchInfo)
            ?.SourceException;

    /// <summary>Returns the task whose code a continuation or a work item of the thread pool executes; null if that is unknown.</summary>
    public static Task? TaskResumedBy(object? continuation)
    {
        for (int depth = 0; depth < WrappersMax && continuation is not (null or Task); depth++)
        {
            continuation = (continuation as Delegate)?.Target ?? Read(continuation, "_continuationState")
                ?? Read(continuation, "_continuation") ?? Read(continuation, "m_action") ?? Read(continuation, "_state")
                ?? Read(continuation, "RuntimeAsyncTask");
        }

        return continuation as Task;
    }

    /// <summary>Returns what the completion of a task will run. Other threads may be adding to it.</summary>
    public static object[] ContinuationsOf(Task task)
    {
        object? continuations = ContinuationField.GetValue(task);
        if (continuations is not List<object?> several)
        {
            return continuations is null ? [] : [continuations];
        }

        lock (several)
        {
            return [.. several.OfType<object>()];
        }
    }

    /// <summary>Returns the task of the only method or combinator that waits for a task; null if there is none.</summary>
    public static Task? WaiterOf(Task task) => TaskResumedBy(ContinuationField.GetValue(task));

    /// <summary>Whether any code waits for a task, also through <c>ContinueWith</c> and combinators such as <c>Task.WhenAll</c>.</summary>
    public static bool IsAwaited(Task task) => ContinuationField.GetValue(task) switch
    {
        null => false,
        Task next when !IsOfMethod(next) => IsAwaited(next),
        var link when Read(link, "m_task") is Task continuation => IsAwaited(continuation),
        _ => true,
    };

    /// <summary>Whether a task, or the combinator that waits for it, has had continuations, which have all been removed again.</summary>
    public static bool HasLostItsContinuations(Task task) => ContinuationField.GetValue(task) switch
    {
        List<object?> continuations => continuations.TrueForAll(static one => one is null),
        Task next => !IsOfMethod(next) && HasLostItsContinuations(next),
        _ => false,
    };

    /// <summary>Whether a work item only completes a task that combines others, as for <c>Task.WhenAny</c> and <c>WaitAsync</c>.</summary>
    public static bool CompletesCombinator(object workItem) => workItem.GetType().Name == "CompletionActionInvoker";

    /// <summary>The switch that makes every task of the process enter itself into <see cref="ActiveTasks"/>.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "s_asyncDebuggingEnabled")]
    public static extern ref bool ListsActiveTasks(Task? declaringType = null);

    /// <summary>Applies a change of that switch, of which async methods read a copy.</summary>
    public static void ReloadSwitch() => InstrumentationFlags.SetValue(null, Enum.Parse(InstrumentationFlags.FieldType, "Synchronize"));

    /// <summary>The tasks that have not ended, by their IDs. The runtime locks the table for each change.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "s_currentActiveTasks")]
    public static extern ref Dictionary<int, Task>? ActiveTasks(Task? declaringType = null);

    /// <summary>The times at which the suspended calls of runtime-async methods have begun.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "s_runtimeAsyncContinuationTimestamps")]
    public static extern ref Dictionary<object, long>? TimesOfCalls(Task? declaringType = null);

    /// <summary>The same for their tasks, by their IDs.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "s_runtimeAsyncTaskTimestamps")]
    public static extern ref Dictionary<int, long>? TimesOfTasks(Task? declaringType = null);

    // C# keeps an awaiter that is a class in a field of the type object. Other languages have other names for their fields.
    private static FieldInfo[] AwaitersIn(Type stateMachine) => Array.FindAll(
        stateMachine.GetFields(OfInstance),
        field => FindField(stateMachine, "<>1__state") is null ? field.FieldType.IsAssignableTo(typeof(INotifyCompletion))
            : field.Name.StartsWith("<>u__", StringComparison.Ordinal));

    private static IEnumerable<Task> PartsOf(Task combinator, FieldInfo[] fields) => fields.Select(field => field.GetValue(combinator))
        .SelectMany(static value => value as IEnumerable<Task?> ?? [value as Task]).OfType<Task>();

    private static FieldInfo[] FieldsOf(object owner, string prefix) => Fields.GetOrAdd(
        (owner.GetType(), prefix),
        static key => Array.FindAll(key.Type.GetFields(OfInstance), field => field.Name.StartsWith(key.Prefix, StringComparison.Ordinal)));

    private static object? FirstReferenceIn(object? value) => value?.GetType() is not { IsValueType: true } type ? value
        : type.IsPrimitive ? null
        : FieldsOf(value, prefix: "").Select(field => FirstReferenceIn(field.GetValue(value)))
            .FirstOrDefault(static found => found is not null);
}
