using Mono.Cecil;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// The members of System.Private.CoreLib that the simulator reaches by reflection. A runtime without one of them is refused before its
/// first run.
/// </summary>
internal static class PrivateMembers
{
    private static readonly (string Type, string[] Members)[] Needed =
    [
        ("System.AppContext", ["OnProcessExit", "OnUnhandledException"]),
        ("System.Diagnostics.StackFrame", ["GetMethodFromNativeIP"]),
        ("System.GC", ["GetNextFinalizeableObject"]),
        ("System.Marvin", [".cctor"]),
        ("System.Reflection.Emit.RuntimeAssemblyBuilder", ["InternalAssembly"]),
        ("System.Runtime.CompilerServices.AsyncDispatcherInfo", ["t_current", "NextContinuation", "CurrentTask"]),
        ("System.Runtime.CompilerServices.AsyncHelpers", ["AddContinuationToExInternal", "t_runtimeAsyncAwaitState"]),
        ("System.Runtime.CompilerServices.AsyncHelpers/RuntimeAsyncAwaitState", ["SentinelContinuation"]),
        ("System.Runtime.CompilerServices.AsyncHelpers/ValueTaskSourceContinuation", ["Source"]),
        ("System.Runtime.CompilerServices.Continuation", ["Next", "ResumeInfo"]),
        ("System.Runtime.CompilerServices.ResumeInfo", ["DiagnosticIP"]),
        ("System.Runtime.CompilerServices.RuntimeAsyncTaskContinuation", ["RuntimeAsyncTask", "Task"]),
        ("System.Runtime.InteropServices.NativeLibrary", ["LoadLibraryCallbackStub"]),
        ("System.Runtime.Loader.AssemblyLoadContext", ["_id", "_resolving", "_resolvingUnmanagedDll", "_unloading", "ResolveUsingEvent"]),
        ("System.Runtime.InteropServices.PosixSignalRegistration", ["s_registrations"]),
        ("System.Runtime.InteropServices.PosixSignalRegistration/Token", ["Signal", "Handler"]),
        ("System.Threading.ExecutionContext", ["ResetThreadPoolThread"]),
        ("System.Threading.Lock", ["_waitEventOrCondition"]),
        ("System.Threading.PortableThreadPool", ["ThreadPoolInstance", "_waitThreadsHead"]),
        ("System.Threading.Tasks.AwaitTaskContinuation", ["m_action"]),
        ("System.Threading.Tasks.ContinueWithTaskContinuation", ["m_task"]),
        ("System.Threading.Tasks.Task", ["m_action", "m_contingentProperties", "m_continuationObject", "m_stateObject"]),
        ("System.Threading.Tasks.Task/ContingentProperties", ["m_exceptionsHolder"]),
        ("System.Threading.Tasks.TaskExceptionHolder", ["m_faultExceptions", "m_isHandled"]),
        ("System.Threading.Thread", ["ResetThreadPoolThread", "set_IsThreadPoolThread"]),
        ("System.Threading.Thread/StartHelper", ["_start"]),
        ("System.Threading.ThreadPoolWorkQueue", ["DispatchWorkItem"]),
        ("System.Threading.TimerQueue", ["Instances", "_currentAbsoluteThreshold", "_shortTimers", "_longTimers"]),
        ("System.Threading.TimerQueueTimer", ["_timerCallback", "_state", "_next", "_dueTime"]),
    ];

    public static IEnumerable<string> MissingIn(ModuleDefinition core) =>
        from needed in Needed
        from member in needed.Members
        where core.GetType(needed.Type) is not { } type
            || !type.Fields.Concat<MemberReference>(type.Methods).Concat(type.Properties).Any(found => found.Name == member)
        select $"{needed.Type}.{member}";
}
