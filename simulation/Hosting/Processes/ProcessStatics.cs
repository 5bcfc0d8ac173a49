using System.Reflection;
using System.Runtime.Loader;

namespace SimGraph.Hosting.Processes;

/// <summary>Per-process state that lives in System.Private.CoreLib, which all hosted processes share.</summary>
internal static class ProcessStatics
{
    private const BindingFlags Private = BindingFlags.Static | BindingFlags.Instance | BindingFlags.NonPublic;
    private static readonly FieldInfo Arguments = typeof(Environment).GetField("s_commandLineArgs", Private)!;
    private static readonly FieldInfo ExitHandlers = typeof(AppDomain).GetField(nameof(AppDomain.ProcessExit), Private)!;

    /// <summary>Called just before a process reads its command line, base directory or entry assembly.</summary>
    public static void Identify(HostedProcess process)
    {
        HostedCommand command = process.Command;
        Arguments.SetValue(null, command.Arguments.Prepend(command.Program).ToArray());
        AppContext.SetData("APP_CONTEXT_BASE_DIRECTORY", $"{Path.GetDirectoryName(command.Program)}/");
        Assembly.SetEntryAssembly(process.Assemblies.Entry);
    }

    /// <summary>Calls the process's handlers of <see cref="AppDomain.ProcessExit"/>, once.</summary>
    public static void RaiseExit(HostedProcess process) =>
        Array.ForEach(TakeExitHandlers(process.Assemblies), static handler => handler(AppDomain.CurrentDomain, EventArgs.Empty));

    /// <summary>Unsubscribes the handlers that are in these assemblies, and returns them.</summary>
    public static EventHandler[] TakeExitHandlers(AssemblyLoadContext assemblies)
    {
        Delegate[] all = (ExitHandlers.GetValue(AppDomain.CurrentDomain) as Delegate)?.GetInvocationList() ?? [];
        EventHandler[] own =
            [.. all.Cast<EventHandler>().Where(one => AssemblyLoadContext.GetLoadContext(one.Method.Module.Assembly) == assemblies)];
        Array.ForEach(own, static handler => AppDomain.CurrentDomain.ProcessExit -= handler);
        return own;
    }
}
