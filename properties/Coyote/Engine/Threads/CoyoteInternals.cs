extern alias coyote;

using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using coyote::Microsoft.Coyote.Rewriting;

namespace SimGraph.Coyote.Tests.Engine.Threads;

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

    /// <summary>The field that the build adds to each operation.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "Deferred")]
    internal static extern ref object? DeferredOf([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Id")]
    internal static extern ulong IdOf([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void Signal([UnsafeAccessorType(Operation)] object operation);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    internal static extern void WaitSignal([UnsafeAccessorType(Operation)] object operation);

    internal static bool IsRunning(object runtime) => Running.Equals(Status.GetValue(runtime));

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

    private static FieldInfo FieldOf(string name) =>
        Type.GetType(Runtime, throwOnError: true)!.GetField(name, BindingFlags.NonPublic | BindingFlags.Instance)
            ?? throw new MissingFieldException(Runtime, name);
}
