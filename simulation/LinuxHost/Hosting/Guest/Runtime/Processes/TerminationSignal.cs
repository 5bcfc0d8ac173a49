using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Simulates the SIGTERM that a process manager sends before it kills a process.</summary>
internal static class TerminationSignal
{
    /// <summary>The exit code of a process that did not cancel the signal.</summary>
    public const int ExitCode = 143;

    /// <summary>Calls the registered handlers. The process exits unless a handler cancels the signal.</summary>
    public static void Send(HostedProcess process)
    {
        List<Action<PosixSignalContext>> handlers = [.. CoreLibrary.HandlersOf(PosixSignal.SIGTERM).Where(handler =>
            ProcessAssemblies.Of(handler.Method.Module.Assembly) == process.Assemblies)];
        if (handlers.Count == 0)
        {
            process.Exit(ExitCode);
            return;
        }

        var context = new PosixSignalContext(PosixSignal.SIGTERM);
        int running = handlers.Count;
        foreach (Action<PosixSignalContext> handler in handlers)
        {
            process.Pool.QueueBeyondLimit(new Call(() =>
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
