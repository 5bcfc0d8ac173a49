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
