using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>A private runtime runs no finalizers, so objects awaiting finalization would keep all earlier runs in memory.</summary>
internal static unsafe class FinalizerQueue
{
    // A program that compiles code reads each referenced assembly into such a block, and never disposes of it.
    private const string MetadataBlock = "System.Reflection.Internal.NativeHeapMemoryBlock+DisposableData";

    private static readonly nint TakeNext =
        typeof(GC).GetMethod("GetNextFinalizeableObject", BindingFlags.Static | BindingFlags.NonPublic)!.MethodHandle.GetFunctionPointer();

    /// <summary>Empties the queue between runs. Calls only the finalizers that free resources of the runtime itself.</summary>
    public static void Drain() => TakeAll(static (target, finalizer) =>
    {
        Type type = target.GetType();
        if (type.Assembly == typeof(object).Assembly
            && (target is Thread || type.Name == "ThreadLocal`1"
                || type.Namespace is "System.Reflection.Emit" or "System.Runtime.CompilerServices"))
        {
            ((delegate*<object, void>)finalizer)(target);
        }
        else if (type.FullName == MetadataBlock && Members.Read(target, "_pointer") is nint block)
        {
            // Its finalizer is hosted code, which must not run between runs.
            Marshal.FreeHGlobal(block);
        }
    });

    /// <summary>Removes each object from the queue, and passes it on with the address of its finalizer.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void TakeAll(Action<object, nint> receive)
    {
        object? target = null;
        while (((delegate*<void*, nint>)TakeNext)(Unsafe.AsPointer(ref target)) is not 0 and nint finalizer)
        {
            receive(target!, finalizer);
        }
    }
}
