using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Coyote.Rewriting;
using Microsoft.Coyote.Runtime;
using CoyoteMonitor = Microsoft.Coyote.Rewriting.Types.Threading.Monitor;

#pragma warning disable CS9216 // A Lock becomes the object of a monitor, which Coyote controls.

namespace SimGraph.Coyote.Hooks.Former;

/// <summary>Replaces calls that would block inside .NET. Each waits for the same event, but in a model of Coyote.</summary>
[SkipRewriting("It is a part of the scheduler.")]
internal static class LockReplacements
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance;

    public static void Enter(Lock gate) => CoyoteMonitor.Enter(gate);

    public static void Exit(Lock gate) => CoyoteMonitor.Exit(gate);

    public static bool GetIsHeldByCurrentThread(Lock gate)
    {
        try
        {
            return CoyoteMonitor.IsEntered(gate);
        }
        catch (SynchronizationLockException)
        {
            // Coyote throws if no thread holds it.
            return false;
        }
    }

    public static Lock.Scope EnterScope(Lock gate)
    {
        Enter(gate);
        Lock.Scope scope = default;
        LockOf(ref scope) = gate;
        return scope;
    }

    public static void Dispose(ref Lock.Scope scope)
    {
        if (LockOf(ref scope) is { } gate)
        {
            LockOf(ref scope) = null;
            Exit(gate);
        }
    }

    /// <summary>Only the default mode has a lock. In the others, the factories race.</summary>
    public static T GetValue<T>(Lazy<T> lazy)
    {
        if (!StepLog.IsOfThisThread || typeof(Lazy<T>).GetField("_state", Members)!.GetValue(lazy) is not { } state
            || !$"{ValueOf(state, "<State>k__BackingField")}".StartsWith("ExecutionAndPublication", StringComparison.Ordinal))
        {
            return lazy.Value;
        }

        CoyoteMonitor.Enter(state);
        try
        {
            return lazy.Value;
        }
        finally
        {
            CoyoteMonitor.Exit(state);
        }
    }

    /// <summary>Waits for a callback that another thread has begun.</summary>
    public static void Dispose(ref CancellationTokenRegistration registration)
    {
        CodeHooks.Interleave();
        if (!registration.Unregister() && StepLog.IsOfThisThread && ValueOf(registration, "_node") is { } node)
        {
            object callbacks = ValueOf(node, "Registrations")!;
            object id = ValueOf(registration, "_id")!;
            if (!Environment.CurrentManagedThreadId.Equals(ValueOf(callbacks, "ThreadIDExecutingCallbacks")))
            {
                Operation.PauseUntil(() => !id.Equals(ValueOf(callbacks, "ExecutingCallbackId")));
            }
        }
    }

    public static ValueTask DisposeAsync(ref CancellationTokenRegistration registration)
    {
        Dispose(ref registration);
        return default;
    }

    /// <summary>A linked source disposes its registrations on the tokens that it links.</summary>
    public static void Dispose(CancellationTokenSource source)
    {
        CodeHooks.Interleave();
        Type type = source.GetType();
        foreach (FieldInfo field in type.DeclaringType == typeof(CancellationTokenSource) ? type.GetFields(Members) : [])
        {
            CancellationTokenRegistration[] links = field.GetValue(source) switch
            {
                CancellationTokenRegistration one => [one],
                CancellationTokenRegistration[] many => many,
                _ => [],
            };
            Array.ForEach(links, static link => Dispose(ref link));
        }

        source.Dispose();
    }

    public static void Dispose(IDisposable disposable)
    {
        switch (disposable)
        {
            case CancellationTokenSource source: Dispose(source); break;
            case CancellationTokenRegistration registration: Dispose(ref registration); break;
            default: disposable.Dispose(); break;
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_lockObj")]
    private static extern ref Lock? LockOf(ref Lock.Scope scope);

    private static object? ValueOf(object owner, string field) =>
        (owner.GetType().GetField(field, Members) ?? throw new MissingFieldException(owner.GetType().FullName, field)).GetValue(owner);
}
