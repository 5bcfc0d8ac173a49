using Mono.Cecil;

namespace SimGraph.Hosting.Patching;

/// <summary>What differs between the major versions of .NET. No other code compares version numbers to choose a behavior.</summary>
internal sealed record RuntimeProfile
{
    private const string Monitor = "System.Threading.Monitor";
    private const string Header = "System.Threading.ObjectHeader";
    private const string Lock = "System.Threading.Lock";
    private const string AsyncTask = "System.Runtime.CompilerServices.AsyncHelpers/RuntimeAsyncTask`1";

    private static readonly RuntimeProfile Net10 = new()
    {
        Threading =
        [
            new(ThreadCall.EnterLock, Monitor, "TryEnter_Slowpath", 0, "Object", "Int32"),
            new(ThreadCall.EnterLock, Monitor, "Enter_Slowpath", 0, "Object"),
            new(ThreadCall.ContendLock, Lock, "TryEnterSlow", 0, "Int32", "ThreadId"),
        ],
        MonitorHelpers = ["ExitIfLockTaken"],
        LockEvent = "_waitEvent",
        PrelinkBinds = true,
        LoadFromPathParameters = 2,
        InterfaceBytes = 48,
        AbsentCalls = ["FileSystemSupportsLocking", "ReadFromNonblocking", "ReadV", "SslEncrypt", "WriteToNonblocking", "WriteV"],
        AbsentFields = ["HardLinkCount"],
        HarmlessCalls = ["TryGetUInt32OSThreadId"],
    };

    private static readonly RuntimeProfile Net11 = new()
    {
        Threading =
        [
            new(ThreadCall.EnterLock, Header, "TryAcquireThinLock", 0, "Object", "Int32") { Attempt = "TryAcquireThinLock" },
            new(ThreadCall.EnterLock, Header, "AcquireThinLock", 0, "Object") { Attempt = "TryAcquireThinLock" },
            new(ThreadCall.ContendLock, Lock, "TryEnterSlow", 0, "Int32", "Int32"),
            new(ThreadCall.Resume, AsyncTask, ".ctor", 0),
            new(ThreadCall.Resume, AsyncTask, "DispatchContinuations", 0),
        ],
        MonitorHelpers = ["SynchronizedMethodEnter", "SynchronizedMethodExit"],
        LockEvent = "_waitEventOrCondition",
        RealSpins = [("System.Threading.Backoff", "Exponential")],
        HasManagedMutexes = true,
        HasRuntimeAsync = true,
        HasConcurrentDictionaryInCore = true,
        LoadFromPathParameters = 1,
        InterfaceBytes = 56,
        AbsentCalls = ["BioRead", "Dup", "GetFileSystemType"],
        HarmlessCalls =
        [
            "FreeLibrary", "GetLoadLibraryError", "GetPlatformSIGSTOP", "GetProcAddress", "GetSid",
            "IsAtomicNonInheritablePipeCreationSupported", "LoadLibrary", "LowLevelCrossProcessMutex_Size", "LowLevelFutex_WaitOnAddress",
            "LowLevelFutex_WaitOnAddressTimeout", "LowLevelFutex_WakeByAddressSingle",
        ],
        RefusedCalls = ["BioNewSocketReplay", "SslSetFd"],
        PrivateMembers =
        [
            ("System.Diagnostics.StackFrame", ["GetMethodFromNativeIP"]),
            ("System.Runtime.CompilerServices.AsyncDispatcherInfo", ["t_current", "NextContinuation", "CurrentTask"]),
            ("System.Runtime.CompilerServices.AsyncHelpers", ["AddContinuationToExInternal", "t_runtimeAsyncAwaitState"]),
            ("System.Runtime.CompilerServices.AsyncHelpers/RuntimeAsyncAwaitState", ["SentinelContinuation"]),
            ("System.Runtime.CompilerServices.AsyncHelpers/ValueTaskSourceContinuation", ["Source"]),
            ("System.Runtime.CompilerServices.Continuation", ["Next", "ResumeInfo"]),
            ("System.Runtime.CompilerServices.ResumeInfo", ["DiagnosticIP"]),
            ("System.Runtime.CompilerServices.RuntimeAsyncTaskContinuation", ["RuntimeAsyncTask", "Task"]),
            ("System.Runtime.InteropServices.NativeLibrary", ["LoadLibraryCallbackStub"]),
            ("System.Threading.Tasks.Task", ["m_stateObject"]),
        ],
    };

    /// <summary>The profile of the runtime that runs this process.</summary>
    public static RuntimeProfile Current => Of(Environment.Version.Major);

    /// <summary>In addition to <see cref="ThreadingMethod.All"/>.</summary>
    public required ThreadingMethod[] Threading { get; init; }

    /// <summary>The private methods of <c>Monitor</c> that compiled code calls with a lock object.</summary>
    public required string[] MonitorHelpers { get; init; }

    /// <summary>The field of a <c>Lock</c> with the event on which it parks its waiters.</summary>
    public required string LockEvent { get; init; }

    /// <summary>The methods that spin after a collision with a real thread, which must not cost virtual time.</summary>
    public (string Type, string Name)[] RealSpins { get; init; } = [];

    /// <summary>Whether named mutexes are implemented in the core library, and not in the native runtime.</summary>
    public bool HasManagedMutexes { get; init; }

    public bool HasConcurrentDictionaryInCore { get; init; }

    /// <summary>Whether the framework is compiled with runtime-async, where an exception passes an await without a rethrow.</summary>
    public bool HasRuntimeAsync { get; init; }

    /// <summary>Whether <c>Marshal.Prelink</c> always loads the library and finds the function.</summary>
    public bool PrelinkBinds { get; init; }

    /// <summary>The number of parameters of <c>AssemblyLoadContext.InternalLoadFromPath</c>.</summary>
    public required int LoadFromPathParameters { get; init; }

    /// <summary>The size of the description of a network interface.</summary>
    public required int InterfaceBytes { get; init; }

    /// <summary>The calls that have a handler only for other versions.</summary>
    public required string[] AbsentCalls { get; init; }

    /// <summary>The fields of the handlers' structures in whose place this version has padding.</summary>
    public string[] AbsentFields { get; init; } = [];

    /// <summary>In addition to <see cref="Patching.HarmlessCalls"/>.</summary>
    public required string[] HarmlessCalls { get; init; }

    /// <summary>The calls of OpenSSL that would use a simulated descriptor as a real one.</summary>
    public string[] RefusedCalls { get; init; } = [];

    /// <summary>In addition to <see cref="Patching.PrivateMembers"/>.</summary>
    public (string Type, string[] Members)[] PrivateMembers { get; init; } = [];

    /// <summary>Returns the profile for an assembly of the framework.</summary>
    public static RuntimeProfile Of(ModuleDefinition module) => Of(module.Assembly.Name.Version.Major);

    /// <summary>A later version gets the latest profile, and the patcher reports whatever does not fit.</summary>
    public static RuntimeProfile Of(int major) => major <= 10 ? Net10 : Net11;
}
