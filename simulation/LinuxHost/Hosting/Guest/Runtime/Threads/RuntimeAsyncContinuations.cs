using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>
/// Reads the continuations of runtime-async methods that the calling thread holds in place of their task: while it creates that task, and
/// while it resumes one of the methods.
/// </summary>
internal static unsafe class RuntimeAsyncContinuations
{
    private static readonly FieldInfo? AwaitState = StaticField("AsyncHelpers", "t_runtimeAsyncAwaitState");
    private static readonly FieldInfo? Dispatcher = StaticField("AsyncDispatcherInfo", "t_current");
    private static readonly int? TaskOffset = OffsetOf("CurrentTask");
    private static readonly int? CallersOffset = OffsetOf("NextContinuation");

    /// <summary>The innermost continuation of the methods that are being suspended.</summary>
    public static object? Suspending => Members.Read(AwaitState?.GetValue(null), "SentinelContinuation", "Next");

    /// <summary>The task whose method has resumed; null if there is none.</summary>
    public static Task? Resumed => (Task?)OfDispatcher(TaskOffset);

    /// <summary>The innermost continuation of the methods that wait for the resumed one in the same task.</summary>
    public static object? Callers => OfDispatcher(CallersOffset);

    // The dispatcher keeps a ref struct on its stack, and reflection cannot read the fields of such a struct.
    private static object? OfDispatcher(int? offset)
    {
        byte* start = Dispatcher?.GetValue(null) is Pointer pointer ? (byte*)Pointer.Unbox(pointer) : null;
        return start is null || offset is null ? null : Unsafe.AsRef<object?>(start + offset.Value);
    }

    // The struct has an explicit layout, because debuggers read it too.
    private static int? OffsetOf(string field) =>
        Dispatcher?.DeclaringType!.GetField(field, Members.OfInstance)?.GetCustomAttribute<FieldOffsetAttribute>()?.Value;

    private static FieldInfo? StaticField(string type, string name) =>
        RuntimeMembers.FindField(RuntimeMembers.FindType($"System.Runtime.CompilerServices.{type}"), name);
}
