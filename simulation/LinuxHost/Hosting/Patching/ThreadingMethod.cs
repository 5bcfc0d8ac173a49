using Mono.Cecil;

namespace SimGraph.Hosting.Patching;

/// <summary>A method of System.Private.CoreLib that starts, blocks or wakes a thread, or affects the entire process.</summary>
/// <param name="Call">The call that the patched method makes to the simulator.</param>
/// <param name="Type">The full name of the declaring type.</param>
/// <param name="Name">The method name.</param>
/// <param name="Argument">
/// The index of the argument passed to the simulator (0 is <c>this</c> in an instance method); null for none.
/// </param>
/// <param name="Parameters">The parameter type names, if needed to select an overload.</param>
internal sealed record ThreadingMethod(ThreadCall Call, string Type, string Name, int? Argument, params string[] Parameters)
{
    private const string NoParameters = "";
    private const string AsyncBox = "System.Runtime.CompilerServices.AsyncTaskMethodBuilder`1/AsyncStateMachineBox`1";
    private const string AsyncTask = "System.Runtime.CompilerServices.AsyncHelpers/RuntimeAsyncTask`1";
    private const string Header = "System.Threading.ObjectHeader";

    public static readonly ThreadingMethod[] All =
    [
        new(ThreadCall.Start, "System.Threading.Thread", "StartCore", 0),
        new(ThreadCall.Begin, "System.Threading.Thread/StartHelper", "Run", 0),
        new(ThreadCall.Sleep, "System.Threading.Thread", "Sleep", null, "Int32"),
        new(ThreadCall.Join, "System.Threading.Thread", "Join", 0, "Int32"),
        new(ThreadCall.WaitOne, "System.Threading.WaitHandle", "WaitOneNoCheck", 0),
        new(ThreadCall.WaitAny, "System.Threading.WaitHandle", "WaitMultiple", 0, "ReadOnlySpan`1", "Boolean", "Int32"),
        new(ThreadCall.WaitAny, "System.Threading.WaitHandle", "WaitAnyMultiple", 0, "ReadOnlySpan`1", "Int32"),
        new(ThreadCall.RegisterWait, "System.Threading.PortableThreadPool/WaitThread", "RegisterWaitHandle", 0),
        new(ThreadCall.Spin, "System.Threading.Thread", "SpinWait", null, "Int32"),
        new(ThreadCall.Spin, "System.Threading.Thread", "Yield", null),
        new(ThreadCall.GetState, "System.Threading.Thread", "get_ThreadState", 0),
        new(ThreadCall.Interrupt, "System.Threading.Thread", "Interrupt", 0),
        new(ThreadCall.EnterLock, Header, "TryAcquireThinLock", 0, "Object", "Int32"),
        new(ThreadCall.EnterLock, Header, "AcquireThinLock", 0, "Object"),
        new(ThreadCall.ContendLock, "System.Threading.Lock", "TryEnterSlow", 0, "Int32", "Int32"),
        new(ThreadCall.WaitForPulse, "System.Threading.Monitor", "Wait", 0, "Object", "Int32"),
        new(ThreadCall.Pulse, "System.Threading.Monitor", "Pulse", 0, "Object"),
        new(ThreadCall.PulseAll, "System.Threading.Monitor", "PulseAll", 0, "Object"),
        new(ThreadCall.QueueWork, "System.Threading.ThreadPoolWorkQueue", "Enqueue", 1),
        new(ThreadCall.QueueWork, "System.Threading.ThreadPoolWorkQueue", "EnqueueAtHighPriority", 1),
        new(ThreadCall.TakeBackWork, "System.Threading.ThreadPool", "TryPopCustomWorkItem", 0),
        new(ThreadCall.BeginBlocking, "System.Threading.ThreadPool", "NotifyThreadBlocked", null),
        new(ThreadCall.EndBlocking, "System.Threading.ThreadPool", "NotifyThreadUnblocked", null),
        new(ThreadCall.ReportProgress, "System.Threading.ThreadPool", "NotifyWorkItemProgress", null),
        new(ThreadCall.ThreadCount, "System.Threading.ThreadPool", "get_ThreadCount", null),
        new(ThreadCall.PendingWork, "System.Threading.ThreadPool", "get_PendingWorkItemCount", null),
        new(ThreadCall.CompletedWork, "System.Threading.ThreadPool", "get_CompletedWorkItemCount", null),
        new(ThreadCall.GetMinThreads, "System.Threading.ThreadPool", "GetMinThreads", null),
        new(ThreadCall.GetMaxThreads, "System.Threading.ThreadPool", "GetMaxThreads", null),
        new(ThreadCall.GetAvailableThreads, "System.Threading.ThreadPool", "GetAvailableThreads", null),
        new(ThreadCall.SetMinThreads, "System.Threading.ThreadPool", "SetMinThreads", 1),
        new(ThreadCall.SetMaxThreads, "System.Threading.ThreadPool", "SetMaxThreads", 1),
        new(ThreadCall.ProcessorCount, "System.Environment", "get_ProcessorCount", null),
        new(ThreadCall.Resume, AsyncBox, ".ctor", 0),
        new(ThreadCall.Resume, AsyncBox, "MoveNext", 0, "Thread"),
        new(ThreadCall.Resume, AsyncTask, ".ctor", 0),
        new(ThreadCall.Resume, AsyncTask, "DispatchContinuations", 0),
        new(ThreadCall.Rethrow, "System.Exception", "RestoreDispatchState", 0),
        new(ThreadCall.CreateException, "System.Exception", ".ctor", 0, NoParameters),
        new(ThreadCall.FireTimer, "System.Threading.TimerQueueTimer", "Fire", 0),
        new(ThreadCall.FailTask, "System.Threading.Tasks.Task", "AddException", 0, "Object", "Boolean"),
        new(ThreadCall.ChangeTimer, "System.Threading.TimerQueueTimer", "Change", 0, "UInt32", "UInt32"),
        new(ThreadCall.SetTimer, "System.Threading.TimerQueue", "SetTimer", 0),
        new(ThreadCall.Exit, "System.Environment", "Exit", null, "Int32"),
        new(ThreadCall.FailFast, "System.Environment", "FailFast", 1, "StackCrawlMark&", "String", "Exception", "String"),
    ];

    /// <summary>Returns null if this version of the framework lacks the method.</summary>
    public MethodDefinition? Find(ModuleDefinition core)
    {
        IEnumerable<MethodDefinition> methods = core.GetType(Type)?.Methods ?? [];
        MethodDefinition[] found = [.. methods.Where(method => method.HasBody && method.Name == Name && Fits(method))];
        return found.Length == 1 ? found[0] : null;
    }

    public override string ToString() => $"{Type}.{Name}({string.Join(", ", Parameters)})";

    private bool Fits(MethodDefinition method) => Parameters.Length == 0
        || method.Parameters.Select(parameter => parameter.ParameterType.Name).DefaultIfEmpty(NoParameters).SequenceEqual(Parameters);
}
