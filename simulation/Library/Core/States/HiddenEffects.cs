// Work on another thread, data in a file, and a random number are in no state and in no field, so the search would never see them. The call
// that begins such an effect is visible in the IL, whereas noticing it at run time would depend on the speed of a thread, or on luck.

using System.Reflection;

namespace SimGraph.Simulation.States;

/// <summary>Finds the calls of a model whose effects or results the search cannot watch.</summary>
internal static class HiddenEffects
{
    private const string LaterWork = "which starts work that the search cannot follow. Make that work a step, such as a timer or a message";
    private const string OutsideData = "which keeps data outside the state. Keep all that changes in the state, also the content of a disk";

    /// <exception cref="ImpureStepException">The code can start work that outlives its step, or keep data outside the process.</exception>
    public static void Refuse(ModelCode code)
    {
        if (code.DescribeCall(callee => StartsWork(callee, code)) is { } work)
        {
            throw new ImpureStepException($"{work}, {LaterWork}.");
        }

        if (code.DescribeCall(KeepsData) is { } data)
        {
            throw new ImpureStepException($"{data}, {OutsideData}.");
        }

        if (code.Calls(CompletesLater) && code.DescribeCall(static callee => callee.Name == nameof(Task.ConfigureAwait)) is { } await)
        {
            throw new ImpureStepException(
                $"{await}, and {code.DescribeCall(CompletesLater)}. Together they move work to the thread pool, where the search cannot "
                    + "follow it.");
        }
    }

    /// <summary>Whether a call gives random numbers without a seed. Two runs of a step can agree by chance.</summary>
    public static bool IsRandom(MethodBase callee) => NameOf(callee) switch
    {
        ("System", "Random") => callee.Name == "get_Shared" || (callee.IsConstructor && callee.GetParameters() is []),
        ("System.Security.Cryptography", "RandomNumberGenerator") => true,
        _ => false,
    };

    /// <summary>Whether a call gives the time or a new identifier, as sound code needs them for logs and metrics.</summary>
    public static bool ReadsClockOrId(MethodBase callee) => NameOf(callee) switch
    {
        ("System", "DateTime" or "DateTimeOffset") => callee.Name is "get_Now" or "get_UtcNow" or "get_Today",
        ("System", "Environment") => Begins(callee, "get_TickCount"),
        ("System", "TimeProvider") => IsSystemClock(callee),
        ("System", "Guid") => Begins(callee, "NewGuid", "CreateVersion"),
        ("System.Diagnostics", "Stopwatch") => true,
        _ => false,
    };

    /// <summary>Whether a call can run code or reach a field that the IL does not name. A pass names one such call.</summary>
    public static bool UsesReflection(MethodBase callee) => NameOf(callee) switch
    {
        ("System.Reflection", _) or ("System", "Type" or "Activator" or "Delegate") =>
            Begins(callee, "Invoke", "GetValue", "SetValue", "CreateInstance", "CreateDelegate"),
        ("System.Linq.Expressions", _) => callee.Name == "Compile",
        ("Microsoft.CSharp.RuntimeBinder", _) => true,
        _ => false,
    };

    private static bool StartsWork(MethodBase callee, ModelCode code) => NameOf(callee) switch
    {
        ("System.Threading.Tasks", "Task") => callee.Name is "Run" or "Start" or "Delay" or "Yield" or "ContinueWith",
        ("System.Threading.Tasks", "TaskFactory") or ("System.Threading.Tasks.Dataflow", _) => true,
        ("System.Threading.Tasks", "Parallel") => callee.Name.EndsWith("Async", StringComparison.Ordinal),
        ("System.Threading", "Thread" or "ThreadPool") => Begins(callee, "Start", "Queue", "Register", "Unsafe"),
        ("System.Threading" or "System.Timers", "Timer" or "PeriodicTimer") => !Begins(callee, "Dispose", "Stop"),
        ("System.Threading", "CancellationTokenSource") => Begins(callee, "CancelAfter", "CancelAsync") || IsCreatedWith(callee, _ => true),
        ("System", "TimeProvider") => callee.Name == "CreateTimer" && code.Calls(IsSystemClock),
        ("System.Diagnostics", "Process") => callee.Name == "Start",
        _ => false,
    };

    private static bool KeepsData(MethodBase callee) => NameOf(callee) switch
    {
        ("System.IO", "File" or "FileInfo" or "Directory" or "DirectoryInfo" or "RandomAccess") =>
            callee.Name is "Open" or "OpenWrite" || Begins(callee, "Write", "Append", "Create", "Delete", "Move", "Copy", "Replace"),
        ("System.IO", "FileStream" or "StreamWriter") => IsCreatedWith(callee, static type => type == typeof(string)),
        ("System", "Environment" or "AppContext" or "AppDomain") => Begins(callee, "Set", "set_"),
        ("System.Net.Sockets" or "System.IO.Pipes" or "System.IO.MemoryMappedFiles", _) =>
            !callee.DeclaringType!.IsAssignableTo(typeof(Exception)),
        ("System.Net.Http", "HttpClient") or ("System.Data.Common", "DbCommand") => true,
        _ => false,
    };

    /// <summary>Whether a call gives a task whose continuations are queued, instead of running within the call that completes it.</summary>
    private static bool CompletesLater(MethodBase callee) => NameOf(callee) switch
    {
        ("System.Threading.Tasks", "TaskCompletionSource") => IsCreatedWith(callee, static type => type.IsEnum),
        ("System.Threading" or "System.Threading.Channels" or "System.IO.Pipelines", _) =>
            callee.Name.EndsWith("Async", StringComparison.Ordinal),
        _ => false,
    };

    private static bool IsSystemClock(MethodBase callee) => callee.DeclaringType == typeof(TimeProvider) && callee.Name == "get_System";

    private static bool IsCreatedWith(MethodBase callee, Predicate<Type> isMeant) =>
        callee.IsConstructor && Array.Exists(callee.GetParameters(), parameter => isMeant(parameter.ParameterType));

    private static bool Begins(MethodBase callee, params string[] verbs) =>
        Array.Exists(verbs, verb => callee.Name.StartsWith(verb, StringComparison.Ordinal));

    private static (string? Namespace, string? Type) NameOf(MethodBase callee) =>
        (callee.DeclaringType?.Namespace, callee.DeclaringType?.Name.Split('`')[0]);
}
