using Mono.Cecil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Recognizes the calls of objects that are made for threads, mostly by their namespaces, so that new ones count too.</summary>
internal static class SynchronizingCalls
{
    private const string Threading = "System.Threading";

    /// <summary>What the call does, in the words of a report. Null if another thread gains nothing from running just before it.</summary>
    internal static string? ActionOf(MethodReference called)
    {
        string type = called.DeclaringType.Name.Split('`')[0];
        string call = $"calls {type}.{called.Name.Replace("get_", string.Empty, StringComparison.Ordinal)}";
        return (called.DeclaringType.Namespace, type, called.Name) switch
        {
            (Threading, "Monitor" or "Lock", "Enter" or "EnterScope") => "asks for a lock",
            (Threading, "Monitor" or "Lock", "Exit" or "Pulse" or "PulseAll") => null,
            (Threading or "System.Timers", "Timer", ".ctor" or "Change" or "Start" or "set_Enabled") => "sets a timer",
            (_, _, ".ctor") or (Threading, "CancellationToken" or "AsyncLocal" or "ThreadLocal", _) => null,
            (Threading, _, "get_CurrentThread" or "get_ManagedThreadId") => null,
            (Threading or "System.Timers" or "System.Collections.Concurrent" or Threading + ".Tasks.Dataflow", _, _) => call,
            (Threading + ".Tasks", "Task", "Wait" or "WaitAll" or "WaitAny" or "get_Result" or "get_Exception" or "Start") => call,
            ("System", "Lazy", "get_Value") => call,
            _ => null,
        };
    }

    /// <summary>Whether the call frees a monitor or a <see cref="Lock"/>.</summary>
    /// <param name="called">The method.</param>
    /// <param name="constraint">The type in the prefix of the call, which a struct has.</param>
    internal static bool LeavesLock(MethodReference called, TypeReference? constraint) =>
        ((constraint ?? called.DeclaringType).FullName, called.Name)
            is (Threading + ".Monitor" or Threading + ".Lock", "Exit") or (Threading + ".Lock/Scope", "Dispose");

    /// <summary>Whether the call ends a <c>using</c> block of a class or of a token's registration.</summary>
    /// <param name="called">The method.</param>
    /// <param name="constraint">The type in the prefix of the call, which a struct has.</param>
    internal static bool MayDisposeSharedObject(MethodReference called, TypeReference? constraint) =>
        called.DeclaringType.FullName is "System.IDisposable" or "System.IAsyncDisposable"
        && constraint is null or { Namespace: Threading };
}
