using System.Runtime.InteropServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Threads;

namespace SimGraph.Hosting.Processes;

/// <summary>SIGTERM, as a process manager sends it before it kills.</summary>
internal static class TerminationSignal
{
    /// <summary>Of a process that did not cancel it.</summary>
    public const int ExitCode = 143;

    /// <summary>Calls the handlers that the process has registered; unless one cancels the signal, it ends.</summary>
    public static void Send(HostedProcess process)
    {
        List<Action<PosixSignalContext>> handlers = [.. CoreLibrary.HandlersOf(PosixSignal.SIGTERM).Where(handler =>
            AssemblyLoadContext.GetLoadContext(handler.Method.Module.Assembly) == process.Assemblies)];
        if (handlers.Count == 0)
        {
            process.Exit(ExitCode);
            return;
        }

        var context = new PosixSignalContext(PosixSignal.SIGTERM);
        int running = handlers.Count;
        foreach (Action<PosixSignalContext> handler in handlers)
        {
            process.Queue(new Call(() =>
            {
                handler(context);
                if (--running == 0 && !context.Cancel)
                {
                    process.Exit(ExitCode);
                }
            }));
        }
    }

    private sealed class Call(Action action) : IThreadPoolWorkItem
    {
        public void Execute() => action();
    }
}
