using System.Collections;
using System.Collections.Concurrent;
using System.Linq.Expressions;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Coyote.Hooks;

/// <summary>The members of Coyote's runtime and of its operations that the hooks need. None of them is public.</summary>
internal static class CoyoteInternals
{
    private const string Runtime = "Microsoft.Coyote.Runtime.CoyoteRuntime, Microsoft.Coyote";
    private const string Operation = "Microsoft.Coyote.Runtime.ControlledOperation, Microsoft.Coyote";
    private const BindingFlags Members = BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    // An accessor cannot return a value of an internal type.
    private static readonly FieldInfo OperationsByThreadName = FieldOf("ControlledThreads");
    private static readonly FieldInfo Operations = FieldOf("OperationMap");
    private static readonly FieldInfo Tasks = FieldOf("ControlledTasks");
    private static readonly FieldInfo ThreadRuntime = FieldOf("ThreadLocalRuntime");
    private static readonly FieldInfo ThreadOperation = FieldOf("ExecutingOperation");
    private static readonly FieldInfo Scheduled = FieldOf("ScheduledOperation");
    private static readonly MethodInfo CreateOperation = MethodOf("CreateControlledOperation");
    private static readonly MethodInfo CreateThread = MethodOf("CreateControlledThread");
    private static readonly MethodInfo StartThread = MethodOf("StartControlledThread");
    private static readonly FieldInfo Group = Type.GetType(Operation, throwOnError: true)!.GetField("Group", Members)!;
    private static readonly PropertyInfo ContextRuntime = Type.GetType(Runtime, throwOnError: true)!.GetProperty("Current", Members)!;
    private static readonly Func<object, bool> IsEnabled = CompileTest(Operation, "Status", "Enabled");
    private static readonly Func<object, bool> IsCompleted = CompileTest(Operation, "Status", "Completed");
    private static readonly Func<object, bool> HasRunningStatus = CompileTest(Runtime, "<ExecutionStatus>k__BackingField", "Running");

    /// <summary>Null on a thread that Coyote does not control.</summary>
    internal static object? RuntimeOfThread => ThreadRuntime.GetValue(null);

    /// <summary>Also flows to threads that Coyote does not control.</summary>
    internal static object RuntimeOfContext => ContextRuntime.GetValue(null)!;

    internal static bool HoldsRuntimeLock => IsSynchronized(null);

    internal static object? OperationOfThread => ThreadOperation.GetValue(null);

    /// <summary>The field that the build adds to each operation.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "Deferred")]
    internal static extern ref object? DeferredOf([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Id")]
    internal static extern ulong IdOf([UnsafeAccessorType(Operation)] object operation);

    /// <summary>Identifies an operation by its ancestors, whatever the order in which a schedule creates operations.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_SequenceId")]
    internal static extern ulong SequenceOf([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void Signal([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void WaitSignal([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void RegisterKnownControlledTask([UnsafeAccessorType(Runtime)] object runtime, Task task);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "RuntimeLock")]
    internal static extern ref object LockOf([UnsafeAccessorType(Runtime)] object runtime);

    /// <summary>Whether a specification monitor is handling an event.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "IsSpecificationInvoked")]
    internal static extern ref bool IsInMonitor([UnsafeAccessorType(Runtime)] object runtime);

    /// <summary>Whether the code under test has called <c>SchedulingPoint.Suppress</c>.</summary>
    internal static bool IsSuppressed(object runtime) => SuppressionsOf(runtime) > 0;

    /// <summary>Adds an operation, and takes no step. A continuation joins the group of the calling operation.</summary>
    internal static void StartOperation(object runtime, Delegate body, bool isContinuation)
    {
        object? Call(MethodInfo method, params object?[] arguments) =>
            method.Invoke(runtime, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
        object? operation = Call(CreateOperation, [isContinuation ? Group.GetValue(OperationOfThread) : null]);
        Call(StartThread, Call(CreateThread, operation, body, null, null, 0), operation, null);
    }

    /// <summary>Null if the schedule has ended.</summary>
    internal static Thread? RunningThreadOf(object runtime) =>
        IsRunning(runtime) && Scheduled.GetValue(runtime) is { } operation ? ThreadsOf(runtime).GetValueOrDefault(IdOf(operation)) : null;

    internal static bool IsRunning(object runtime) => HasRunningStatus(runtime);

    internal static Task[] TasksOf(object runtime) => [.. ((IDictionary)Tasks.GetValue(runtime)!).Keys.Cast<Task>()];

    internal static bool CanAnotherRun(object runtime, object operation)
    {
        foreach (object other in ((IDictionary)Operations.GetValue(runtime)!).Values)
        {
            if (other != operation && IsEnabled(other))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Coyote scans its operations at every step and never removes one, so a long schedule would take quadratic time.</summary>
    internal static void RemoveCompleted(object runtime)
    {
        var operations = (IDictionary)Operations.GetValue(runtime)!;
        foreach (DictionaryEntry entry in operations)
        {
            if (IsCompleted(entry.Value!))
            {
                operations.Remove(entry.Key);
            }
        }
    }

    /// <summary>Makes Coyote regard the thread as controlled, and interrupt it if the schedule ends before the operation.</summary>
    internal static void Register(object runtime, object operation, Thread thread)
    {
        ThreadsOf(runtime)[IdOf(operation)] = thread;
        ((IDictionary)OperationsByThreadName.GetValue(runtime)!)[thread.Name ?? string.Empty] = operation;
    }

    /// <summary>Coyote can use an operation again, and must then not interrupt its former thread.</summary>
    internal static void Unregister(object runtime, object operation, Thread thread) =>
        ThreadsOf(runtime).TryRemove(KeyValuePair.Create(IdOf(operation), thread));

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "ThreadPool")]
    private static extern ref ConcurrentDictionary<ulong, Thread> ThreadsOf([UnsafeAccessorType(Runtime)] object runtime);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "ScheduleSuppressionCount")]
    private static extern ref uint SuppressionsOf([UnsafeAccessorType(Runtime)] object runtime);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod, Name = "get_IsExecutionSynchronized")]
    private static extern bool IsSynchronized([UnsafeAccessorType(Runtime)] object? declaringType);

    // Whether a field has a certain value of an internal enum. That is asked at each step, which is too often for reflection.
    private static Func<object, bool> CompileTest(string type, string field, string value)
    {
        ParameterExpression owner = Expression.Parameter(typeof(object));
        MemberExpression status = Expression.Field(Expression.Convert(owner, Type.GetType(type, throwOnError: true)!), field);
        return Expression.Lambda<Func<object, bool>>(
            Expression.Equal(status, Expression.Constant(Enum.Parse(status.Type, value))), owner).Compile();
    }

    private static MethodInfo MethodOf(string name) =>
        Type.GetType(Runtime, throwOnError: true)!.GetMethod(name, BindingFlags.NonPublic | BindingFlags.Instance)
            ?? throw new MissingMethodException(Runtime, name);

    private static FieldInfo FieldOf(string name) =>
        Type.GetType(Runtime, throwOnError: true)!.GetField(name, Members) ?? throw new MissingFieldException(Runtime, name);
}
