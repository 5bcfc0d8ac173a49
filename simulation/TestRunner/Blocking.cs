namespace SimGraph.TestRunner;

/// <summary>Lets the main thread of a run wait for a framework. That thread has no synchronization context, and is not of the pool.</summary>
internal static class Blocking
{
#pragma warning disable VSTHRD002
    public static void Wait(Task task) => task.GetAwaiter().GetResult();

    public static T Result<T>(Task<T> task) => task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
}
