// A waiting task has no stack. Its logical callers are found by following the chain of continuations, through private fields of
// System.Private.CoreLib that exist in all supported runtime versions.

using System.Collections;
using System.Reflection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Threads;

/// <summary>The asynchronous methods that wait for a task.</summary>
internal static class AsyncStack
{
    private const int FramesMax = 12;
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;
    private static readonly FieldInfo Continuation = typeof(Task).GetField("m_continuationObject", Private)!;

    /// <summary>Returns the method names, innermost first.</summary>
    public static IEnumerable<string> Of(Task task)
    {
        object? next = Continuation.GetValue(task);
        for (int frames = 0; next is not null && frames < FramesMax; frames++)
        {
            switch (next)
            {
                case Task waiting:
                    if (MethodOf(waiting.GetType()) is { } method)
                    {
                        yield return method;
                    }

                    next = Continuation.GetValue(waiting);
                    break;
                case Delegate { Target: { } target }:
                    next = target;
                    break;
                case IList { Count: > 0 } several:
                    next = several[0];
                    break;
                default:
                    // The continuation is wrapped for a synchronization context or a scheduler.
                    next = FieldOf(next, "m_action") ?? FieldOf(next, "m_task");
                    break;
            }
        }
    }

    private static object? FieldOf(object owner, string name) => owner.GetType().GetField(name, Private)?.GetValue(owner);

    /// <summary>Returns the async method whose state machine the task holds, or null for other tasks.</summary>
    private static string? MethodOf(Type box) =>
        box.IsGenericType && box.GenericTypeArguments[^1].GetMethod("MoveNext", Private) is { } method ? CallSites.NameOf(method) : null;
}
