// A waiting task has no stack. Its logical callers are found by following the chain of continuations, through private fields of
// System.Private.CoreLib that exist in all supported runtime versions.

using System.Collections;
using System.Reflection;
using static SimGraph.Simulation.Kernel.RuntimeMembers;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>The asynchronous methods that wait for a task.</summary>
internal static class AsyncStack
{
    private const int FramesMax = 12;
    private const int LinksMax = 48;
    private static readonly FieldInfo Continuation = Field(typeof(Task), "m_continuationObject");

    /// <summary>Returns the method names, innermost first.</summary>
    public static IEnumerable<string> Of(Task task) =>
        ContinuationsOf(task).OfType<Task>().SelectMany(AsyncFrame.In).Select(static frame => frame.Name).Take(FramesMax);

    /// <summary>Returns the tasks and other objects that the completion of a task leads to, in that order.</summary>
    public static IEnumerable<object> ContinuationsOf(Task task)
    {
        object? next = Continuation.GetValue(task);
        for (int links = 0; next is not null && links < LinksMax; links++)
        {
            yield return next;
            next = next switch
            {
                Task waiting => Continuation.GetValue(waiting),
                Delegate action => action.Target,
                IList several => several.Cast<object?>().FirstOrDefault(static one => one is not null),

                // The continuation is wrapped for a synchronization context, a scheduler or a method that the runtime suspends.
                _ => Read(next, "m_action") ?? Read(next, "m_task") ?? Read(next, "RuntimeAsyncTask"),
            };
        }
    }
}
