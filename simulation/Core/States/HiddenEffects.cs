// Work on another thread, or data in a file, is in no state and in no field, so the search would never see it. The call that begins it is
// visible in the IL, whereas noticing the effect at run time would depend on the speed of that thread.

using System.Reflection;

namespace SimGraph.Simulation.States;

/// <summary>Refuses a model whose steps can have effects that the search cannot watch.</summary>
internal static class HiddenEffects
{
    private const string LaterWork = "which starts work that the search cannot follow. Make that work a step, such as a timer or a message";
    private const string OutsideData = "which keeps data outside the state. Keep all that changes in the state, also the content of a disk";

    /// <exception cref="ImpureStepException">The code has such a call.</exception>
    public static void Refuse(ModelCode code)
    {
        foreach ((MethodBase caller, MethodBase callee) in code.LibraryCalls)
        {
            string type = callee.DeclaringType?.Name.Split('`')[0] ?? string.Empty;
            if (EffectOf(callee, type) is { } effect)
            {
                string call = callee.IsConstructor ? $"new {type}" : $"{type}.{callee.Name}";
                (Type owner, string name) = ModelCode.SourceOf(caller);
                throw new ImpureStepException($"{owner.Name}.{name} can call {call}, {effect}.");
            }
        }
    }

    private static string? EffectOf(MethodBase callee, string type)
    {
        string method = callee.Name;
        bool opensFile = callee.IsConstructor && callee.GetParameters() is [var first, ..] && first.ParameterType == typeof(string);
        bool Begins(params string[] verbs) => Array.Exists(verbs, verb => method.StartsWith(verb, StringComparison.Ordinal));
        return (callee.DeclaringType?.Namespace, type) switch
        {
            ("System.Threading.Tasks", "Task") when method is "Run" or "Start" or "Delay" or "Yield" or "ContinueWith" => LaterWork,
            ("System.Threading.Tasks", "TaskFactory") => LaterWork,
            ("System.Threading.Tasks", "Parallel") when method.EndsWith("Async", StringComparison.Ordinal) => LaterWork,
            ("System.Threading", "Thread" or "ThreadPool") when Begins("Start", "Queue", "Register", "Unsafe") => LaterWork,
            ("System.Threading" or "System.Timers", "Timer" or "PeriodicTimer") => LaterWork,
            ("System.Threading", "CancellationTokenSource") when Begins("CancelAfter", "CancelAsync") => LaterWork,
            ("System.IO", "File" or "FileInfo" or "Directory" or "DirectoryInfo" or "RandomAccess")
                when method == "Open" || Begins("Write", "Append", "Create", "Delete", "Move", "Copy", "Replace", "OpenWrite") =>
                OutsideData,
            ("System.IO", "FileStream" or "StreamWriter") when opensFile => OutsideData,
            ("System", "Environment" or "AppContext" or "AppDomain") when Begins("Set") => OutsideData,
            ("System.Net.Sockets", _) or ("System.Net.Http", "HttpClient") or ("System.Data.Common", "DbCommand") => OutsideData,
            _ => null,
        };
    }
}
