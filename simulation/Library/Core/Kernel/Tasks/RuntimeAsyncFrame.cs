// With runtime-async, the compiler makes no state machines. One task holds a list of continuations, one for each suspended method. Their
// types have no metadata, so they are read through their layout.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>One suspended call of a runtime-async method.</summary>
/// <param name="Method">The method.</param>
/// <param name="State">The runtime's continuation.</param>
/// <param name="Address">The machine code of the await.</param>
internal sealed record RuntimeAsyncFrame(MethodBase Method, object State, nint Address)
{
    private const string Helpers = "System.Runtime.CompilerServices.AsyncHelpers";

    private static readonly Type BaseOfStates = RuntimeMembers.Type("System.Runtime.CompilerServices.Continuation");

    /// <summary>The line of the await; null without symbols.</summary>
    public SourceLines.Line? FindLine() => Locate(Address) is { } frame ? SourceLines.Of(Method, frame.GetILOffset()) : null;

    /// <summary>Whether an object is the <see cref="State"/> of a frame, for which <c>GetType</c> throws.</summary>
    public static bool IsState(object? value) => BaseOfStates.IsInstanceOfType(value) && Unsafe.As<Continuation>(value)!.Address != 0;

    /// <summary>Returns the objects to which the variables in the <see cref="State"/> of a frame refer.</summary>
    public static List<object?> VariablesIn(object state)
    {
        // The collector's map of an object lies before its method table: a count, and then the offset and the length of each series of
        // references. A length is stored without the size of the object, which is the table's second number.
        ref nint start = ref Unsafe.Add(ref Unsafe.As<StrongBox<nint>>(state).Value, -1);
        nint table = start;
        List<object?> found = [];
        for (int series = 1; series <= Marshal.ReadIntPtr(table, -nint.Size); series++)
        {
            nint offset = Marshal.ReadIntPtr(table, -2 * series * nint.Size);
            nint end = offset + Marshal.ReadIntPtr(table, ((-2 * series) - 1) * nint.Size) + Marshal.ReadInt32(table, sizeof(int));
            for (; offset < end; offset += nint.Size)
            {
                found.Add(Unsafe.As<nint, object?>(ref Unsafe.AddByteOffset(ref start, offset)));
            }
        }

        found.RemoveAll(one => one == Unsafe.As<Continuation>(state).Next);
        return found;
    }

    public static bool IsTask(Type? type) => type?.Name == "RuntimeAsyncTask`1";

    /// <summary>Returns the methods in a task, innermost first; none for other objects.</summary>
    public static List<RuntimeAsyncFrame> In(object? task) => From(InnermostOf(task));

    /// <summary>Returns the methods of a continuation and of its callers.</summary>
    public static List<RuntimeAsyncFrame> From(object? innermost)
    {
        List<RuntimeAsyncFrame> frames = [];
        for (Continuation? next = Unsafe.As<Continuation>(innermost); next is not null; next = next.Next)
        {
            if (next.Address != 0 && MethodAt(next.Address) is { DeclaringType.FullName: not Helpers } method)
            {
                frames.Add(new RuntimeAsyncFrame(method, next, next.Address));
            }
        }

        return frames;
    }

    /// <summary>Returns the task or other source that the innermost method of a task awaits; null if that is unknown.</summary>
    public static object? AwaitedIn(object? task) => Unsafe.As<Continuation>(InnermostOf(task)) is { Address: 0 } first
        ? RuntimeMembers.Read(first, "Task") ?? RuntimeMembers.Read(first, "Source") : null;

    /// <summary>Finds the source line of an await, as the runtime does for the stack trace of an exception.</summary>
    public static StackFrame? Locate(nint address)
    {
        var carrier = new InvalidOperationException();
        Type[] parameters = [typeof(void*), typeof(Exception)];
        RuntimeMembers.Type(Helpers).GetMethod("AddContinuationToExInternal", RuntimeMembers.Any, parameters)
            ?.Invoke(null, [address, carrier]);
        return new StackTrace(carrier, fNeedFileInfo: true).GetFrame(0);
    }

    private static object? InnermostOf(object? task) => IsTask(task?.GetType()) ? RuntimeMembers.Read(task, "m_stateObject") : null;

    private static MethodBase? MethodAt(nint address) =>
        RuntimeMembers.Method(typeof(StackFrame), "GetMethodFromNativeIP").Invoke(null, [address]) as MethodBase;

    /// <summary>The first fields of the runtime's class. Its <c>ResumeInfo</c> points to a function and to the address.</summary>
    internal sealed class Continuation(nint resumeInfo)
    {
        public Continuation? Next;

        public nint Address => resumeInfo == 0 ? 0 : Marshal.ReadIntPtr(resumeInfo, nint.Size);
    }
}
