using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Kernel.Interception.InterceptedCall;

namespace SimGraph.InterceptionPatcher;

/// <summary>A method of .NET that first asks the run of its thread. All are managed, and exist on every operating system.</summary>
/// <param name="Call">What it asks: an <see cref="InterceptedCall"/>, or a call that only Coyote answers.</param>
/// <param name="Type">The full name of its type.</param>
/// <param name="Name">Its name.</param>
/// <param name="Arguments">The positions of the arguments that it passes, where <c>this</c> is 0.</param>
/// <param name="Parameters">The names of its parameters' types, if it has overloads.</param>
internal sealed record HookedMethod(Enum Call, string Type, string Name, int[] Arguments, params string[] Parameters)
{
    public const string CoreFile = "System.Private.CoreLib.dll";

    private const string Threading = "System.Threading";
    private const string Tasks = "System.Threading.Tasks";
    private const string FileSystem = "System.IO.FileSystem";
    private const string HttpFile = "System.Net.Http.dll";

    public static readonly HookedMethod[] All =
    [
        new(QueueWork, $"{Threading}.ThreadPoolWorkQueue", "Enqueue", [1]),
        new(QueueWork, $"{Threading}.ThreadPoolWorkQueue", "EnqueueAtHighPriority", [1]),

        // This method would give a long-running task a thread of its own.
        new(QueueWork, $"{Tasks}.ThreadPoolTaskScheduler", "QueueTask", [1]),
        new(TakeBackWork, $"{Threading}.ThreadPool", "TryPopCustomWorkItem", [0]),
        new(Resume, $"{Tasks}.AwaitTaskContinuation", "RunOrScheduleAction", [0, 1], "Action", "Boolean"),
        new(Resume, $"{Tasks}.AwaitTaskContinuation", "RunOrScheduleAction", [0, 1], "IAsyncStateMachineBox", "Boolean"),
        new(ResumeInContext, $"{Tasks}.SynchronizationContextAwaitTaskContinuation", "Run", [0, 2]),

        // These only give the watchdog a way into a loop whose awaits never wait.
        new(EndAwait, "System.Runtime.CompilerServices.TaskAwaiter", "ValidateEnd", []),
        new(EndAwait, $"{Tasks}.ValueTask", "ThrowIfCompletedUnsuccessfully", []),
        new(EndAwait, $"{Tasks}.ValueTask`1", "get_Result", []),
        new(FailTask, $"{Tasks}.Task", "FromException", [0]),
        new(ChangeTimer, $"{Threading}.TimerQueueTimer", "Change", [0, 1, 2], "UInt32", "UInt32"),
        new(DeleteTimer, $"{Threading}.TimerQueue", "DeleteTimer", [1]),
        new(HoldTimer, $"{Threading}.TimerHolder", ".ctor", [0]),
        new(HoldWeakly, "System.WeakReference", "Create", [1]),
        new(HoldWeakly, "System.WeakReference`1", "Create", [1]),
        new(GetUtcNow, "System.DateTime", "get_UtcNow", []),
        new(GetTimestamp, "System.Diagnostics.Stopwatch", "GetTimestamp", []),
        new(GetTickCount, "System.Environment", "get_TickCount", []),
        new(GetTickCount64, "System.Environment", "get_TickCount64", []),
        new(NewGuid, "System.Guid", "NewGuid", []),
        new(NextNumber, "System.Random/XoshiroImpl", "NextUInt64", []),
        new(FillNumbers, "System.Random/XoshiroImpl", "NextBytes", [1], "Span`1"),
        new(GetVariable, "System.Environment", "GetEnvironmentVariable", [0], "String"),
        new(GetFolder, "System.Environment", "get_CurrentDirectory", []),
        new(GetFolder, "System.AppContext", "get_BaseDirectory", []),
        new(ExitProcess, "System.Environment", "Exit", [0]),
        new(FailFast, "System.Environment", "FailFast", [0], "String"),
        new(FailFast, "System.Environment", "FailFast", [0], "String", "Exception"),

        // A failed Debug.Assert ends here.
        new(FailFast, "System.Environment", "FailFast", [0], "String", "Exception", "String"),
        new(StartThread, $"{Threading}.Thread", "StartCore", [0]),
        new(Sleep, $"{Threading}.Thread", "Sleep", [0], "Int32"),
        new(CreateHandle, "System.Runtime.InteropServices.SafeHandle", ".ctor", [0]),
        new(OpenFile, "System.IO.Strategies.FileStreamHelpers", "ValidateArguments", [0, 2]),
        new(ChangeFile, FileSystem, "CopyFile", [1]),
        new(ChangeFile, FileSystem, "DeleteFile", [0]),
        new(ChangeFile, FileSystem, "MoveFile", [0]),
        new(ChangeFile, FileSystem, "ReplaceFile", [1]),
        new(ChangeFile, FileSystem, "MoveDirectory", [0]),
        new(ChangeFile, FileSystem, "RemoveDirectory", [0]),
        new(ChangeFile, FileSystem, "CreateSymbolicLink", [0]),
        new(ChangeFile, "System.IO.Path", "GetTempFileName", []),
        new(ChangeFile, "System.IO.Directory", "CreateTempSubdirectory", []),
        new(CreateFolder, FileSystem, "CreateDirectory", [0]),
        new(SendRequest, "System.Net.Http.SocketsHttpHandler", "SendAsync", [0, 1, 2]) { File = HttpFile },
        new(SendBlocking, "System.Net.Http.SocketsHttpHandler", "Send", []) { File = HttpFile },
        new(DisposeHandler, "System.Net.Http.SocketsHttpHandler", "Dispose", [0]) { File = HttpFile },
        new(FillSecret, "System.Security.Cryptography.RandomNumberGeneratorImplementation", "GetBytes", [0, 1], "Byte*", "Int32")
        {
            File = "System.Security.Cryptography.dll",
        },
    ];

    /// <summary>The assembly that has the method.</summary>
    public string File { get; private init; } = CoreFile;
}
