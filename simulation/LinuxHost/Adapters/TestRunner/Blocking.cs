namespace SimGraph.TestRunner;

/// <summary>Lets the main thread of a run wait for a framework. It has no synchronization context, and is not a pool thread.</summary>
internal static class Blocking
{
#pragma warning disable VSTHRD002 // Blocking this thread cannot deadlock: no continuation needs it.
    public static void Wait(Task task) => task.GetAwaiter().GetResult();

    public static T Result<T>(Task<T> task) => task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
}
