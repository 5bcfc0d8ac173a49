// Shared by all long-running processes: signals are handled from the start, a signal during startup aborts it, opened resources are always
// closed, and a failure becomes one line of output and an exit code.
//
// A file that reaches a size limit ends the process like a failure, whichever component has written it. Some of them would retry for ever.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Production;

namespace SimGraph.Server;

/// <summary>Runs a component until it ends by itself or a signal arrives.</summary>
internal static class ComponentProcess
{
    /// <summary>Returns the exit code.</summary>
    /// <param name="options">The logging options.</param>
    /// <param name="dataDirectory">The root of the component's disk.</param>
    /// <param name="serve">Runs the component until the given task completes or the component fails.</param>
    /// <param name="cancellationToken">Treated as SIGINT.</param>
    public static async Task<int> RunAsync(
        ProcessOptions options, string dataDirectory, Func<ILoggerFactory, FileSystemDisk, Task, Task> serve,
        CancellationToken cancellationToken)
    {
        using ILoggerFactory logging = options.Logging.Create();
        using var signals = new ProcessSignals(cancellationToken);
        ILogger logger = logging.CreateLogger("SimGraph.Server");
        foreach (string variable in options.UnknownVariables)
        {
            ServerLog.UnknownVariable(logger, variable);
        }

        HungDiskAlert? alert = null;
        try
        {
            var disk = new FileSystemDisk(dataDirectory);
            await using HungDiskAlert watching = alert = new HungDiskAlert(disk, TimeProvider.System, logger);
            await serve(logging, disk, Task.WhenAny(signals.First, disk.SizeLimitReached));
            return disk.SizeLimitReached.IsCompleted ? throw await disk.SizeLimitReached : await signals.First;
        }
#pragma warning disable CA1031 // The top-level handler; the failure is reported through the exit code.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            string cause = alert?.Hang is { } hang ? $"{hang}; " : string.Empty;
            await ExitMessage.WriteAsync($"{cause}{exception.GetType().Name}: {exception.Message}");
            return ExitCodes.Failed;
        }
    }

    /// <summary>Waits for startup and then for completion, returning early on a signal.</summary>
    /// <param name="started">The startup task; its failure is rethrown.</param>
    /// <param name="completion">Completes or faults when the component ends by itself.</param>
    /// <param name="signalled">Completes when a signal arrives.</param>
    public static async Task UntilSignalledAsync(Task started, Task completion, Task signalled)
    {
        await Task.WhenAny(started, signalled);
        if (started.IsCompleted)
        {
            await started;
            await Task.WhenAny(completion, signalled);
        }
    }

    /// <summary>Rethrows the failure of a component, unless a signal has arrived.</summary>
    public static async Task ThrowIfFailedAsync(Task completion, Task signalled)
    {
        if (completion.IsFaulted && !signalled.IsCompleted)
        {
            await completion;
        }
    }
}
