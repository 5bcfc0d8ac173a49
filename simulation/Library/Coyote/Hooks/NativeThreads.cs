using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Coyote.Hooks;

/// <summary>Asks the operating system about a thread, because .NET regards one that waits inside the runtime as running.</summary>
internal static class NativeThreads
{
    private static readonly PropertyInfo? CurrentId =
        typeof(Thread).GetProperty("CurrentOSThreadId", BindingFlags.NonPublic | BindingFlags.Static);

    private static readonly ConditionalWeakTable<Thread, object?> Ids = [];

    internal static void AddCurrent() => Ids.GetValue(Thread.CurrentThread, static _ => CurrentId?.GetValue(null));

    /// <summary>False if the thread computes, waits for a processor, or is unknown.</summary>
    internal static bool IsBlocked(Thread thread)
    {
        using var process = Process.GetCurrentProcess();
        return Ids.TryGetValue(thread, out object? known) && known is ulong id && process.Threads.Cast<ProcessThread>()
            .Any(native => (ulong)native.Id == id && native.ThreadState == System.Diagnostics.ThreadState.Wait);
    }
}
