using System.Collections;
using System.Collections.Concurrent;
using System.Linq.Expressions;
using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Coyote.Rewriting;

namespace SimGraph.Coyote.Hooks;

/// <summary>The members of Coyote's runtime and of its operations that the hooks need. None of them is public.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class CoyoteInternals
{
    private const string Runtime = "Microsoft.Coyote.Runtime.CoyoteRuntime, Microsoft.Coyote";
    private const string Operation = "Microsoft.Coyote.Runtime.ControlledOperation, Microsoft.Coyote";

    // An accessor cannot return a value of an internal type.
    private static readonly FieldInfo OperationsByThreadName = FieldOf("ControlledThreads");
    private static readonly FieldInfo Status = FieldOf("<ExecutionStatus>k__BackingField");
    private static readonly object Running = Enum.Parse(Status.FieldType, "Running");
    private static readonly FieldInfo Operations = FieldOf("OperationMap");
    private static readonly FieldInfo Tasks = FieldOf("ControlledTasks");
    private static readonly FieldInfo ThreadRuntime = FieldOf("ThreadLocalRuntime");
    private static readonly FieldInfo ThreadOperation = FieldOf("ExecutingOperation");
    private static readonly FieldInfo Scheduled = FieldOf("ScheduledOperation");
    private static readonly MethodInfo CreateOperation = MethodOf("CreateControlledOperation");
    private static readonly MethodInfo CreateThread = MethodOf("CreateControlledThread");
    private static readonly MethodInfo StartThread = MethodOf("StartControlledThread");
    private static readonly Func<object, bool> IsEnabled = CompileIsEnabled();

    /// <summary>Null on a thread that Coyote does not control.</summary>
    internal static object? RuntimeOfThread => ThreadRuntime.GetValue(null);

    internal static object? OperationOfThread => ThreadOperation.GetValue(null);

    /// <summary>The field that the build adds to each operation.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "Deferred")]
    internal static extern ref object? DeferredOf([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Id")]
    internal static extern ulong IdOf([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void Signal([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void WaitSignal([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void RegisterKnownControlledTask([UnsafeAccessorType(Runtime)] object runtime, Task task);

    /// <summary>Adds an operation, and takes no step.</summary>
    internal static void StartOperation(object runtime, Action body)
    {
        object? Call(MethodInfo method, params object?[] arguments) =>
            method.Invoke(runtime, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
        object? operation = Call(CreateOperation, [null]);
        Call(StartThread, Call(CreateThread, operation, body, null, null, 0), operation, null);
    }

    /// <summary>Null if the schedule has ended.</summary>
    internal static Thread? RunningThreadOf(object runtime) =>
        IsRunning(runtime) && Scheduled.GetValue(runtime) is { } operation ? ThreadsOf(runtime).GetValueOrDefault(IdOf(operation)) : null;

    internal static bool IsRunning(object runtime) => Running.Equals(Status.GetValue(runtime));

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

    /// <summary>Makes Coyote regard the thread as controlled, and interrupt it if the schedule ends before the operation.</summary>
    internal static void Register(object runtime, object operation, Thread thread)
    {
        ThreadsOf(runtime)[IdOf(operation)] = thread;
        ((IDictionary)OperationsByThreadName.GetValue(runtime)!)[thread.Name!] = operation;
    }

    /// <summary>Coyote can use an operation again, and must then not interrupt its former thread.</summary>
    internal static void Unregister(object runtime, object operation, Thread thread) =>
        ThreadsOf(runtime).TryRemove(KeyValuePair.Create(IdOf(operation), thread));

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "ThreadPool")]
    private static extern ref ConcurrentDictionary<ulong, Thread> ThreadsOf([UnsafeAccessorType(Runtime)] object runtime);

    // It is called for each operation at each step, which is too often for reflection.
    private static Func<object, bool> CompileIsEnabled()
    {
        ParameterExpression operation = Expression.Parameter(typeof(object));
        MemberExpression status = Expression.Field(Expression.Convert(operation, Type.GetType(Operation, throwOnError: true)!), "Status");
        return Expression.Lambda<Func<object, bool>>(
            Expression.Equal(status, Expression.Constant(Enum.Parse(status.Type, "Enabled"))), operation).Compile();
    }

    private static MethodInfo MethodOf(string name) =>
        Type.GetType(Runtime, throwOnError: true)!.GetMethod(name, BindingFlags.NonPublic | BindingFlags.Instance)
            ?? throw new MissingMethodException(Runtime, name);

    private static FieldInfo FieldOf(string name) =>
        Type.GetType(Runtime, throwOnError: true)!.GetField(name, BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static)
            ?? throw new MissingFieldException(Runtime, name);
}
