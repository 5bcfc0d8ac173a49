using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Guest.Threads;

/// <summary>
/// Reads the continuations of runtime-async methods that the calling thread holds in place of their task: while it creates that task, and
/// while it resumes one of the methods.
/// </summary>
internal static unsafe class RuntimeAsyncThread
{
    private static readonly FieldInfo? AwaitState = StaticField("AsyncHelpers", "t_runtimeAsyncAwaitState");
    private static readonly FieldInfo? Dispatcher = StaticField("AsyncDispatcherInfo", "t_current");

    /// <summary>The innermost continuation of the methods that are being suspended.</summary>
    public static object? Suspending => Members.Read(AwaitState?.GetValue(null), "SentinelContinuation", "Next");

    /// <summary>The task whose method has resumed; null if there is none.</summary>
    public static Task? Resumed => (Task?)OfDispatcher(slot: 2);

    /// <summary>The innermost continuation of the methods that wait for the resumed one in the same task.</summary>
    public static object? Callers => OfDispatcher(slot: 1);

    // The structure is on the stack. It has an explicit layout, because debuggers read it too.
    private static object? OfDispatcher(int slot)
    {
        nint* slots = Dispatcher?.GetValue(null) is Pointer pointer ? (nint*)Pointer.Unbox(pointer) : null;
        return slots is null ? null : Unsafe.AsRef<object?>(slots + slot);
    }

    private static FieldInfo? StaticField(string type, string name) => typeof(object).Assembly
        .GetType($"System.Runtime.CompilerServices.{type}")?.GetField(name, BindingFlags.Static | BindingFlags.NonPublic);
}
