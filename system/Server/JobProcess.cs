using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;
using SimGraph.Replication.Backup;
using SimGraph.Replication.Client;
using SimGraph.Runtime.Disk;
using SimGraph.Storage.Audit;
using SimGraph.Transfer.Importing;

namespace SimGraph.Server;

/// <summary>Runs a job that ends by itself, or earlier on a signal.</summary>
internal static class JobProcess
{
    /// <summary>Runs a job and returns its exit code.</summary>
    public static async Task<int> RunAsync(Func<ILoggerFactory, CancellationToken, Task> job, CancellationToken cancellationToken)
    {
        using ILoggerFactory logging = ServerLogging.Default.Create();
        using var interrupted = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using PosixSignalRegistration interrupt = Register(PosixSignal.SIGINT, interrupted);
        using PosixSignalRegistration terminate = Register(PosixSignal.SIGTERM, interrupted);
        using PosixSignalRegistration hangUp = Register(PosixSignal.SIGHUP, interrupted);
        using PosixSignalRegistration quit = Register(PosixSignal.SIGQUIT, interrupted);
        try
        {
            TemporaryFolder.DeleteAbandoned(TimeProvider.System);
            await job(logging, interrupted.Token);
            return ExitCodes.Stopped;
        }
        catch (OperationCanceledException) when (interrupted.IsCancellationRequested)
        {
            return ExitCodes.Interrupted;
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException)
        {
            await ExitMessage.WriteAsync(exception.Message);
            return ExitCodes.Usage;
        }
#pragma warning disable CA1031 // The top-level handler; the failure is reported through the exit code.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            bool isExpected = exception is BackupException or DiskException or AuditCorruptException or AuditException
                or RequestRefusedException or TimeoutException or ImportException;
            await ExitMessage.WriteAsync(isExpected ? exception.Message : $"{exception.GetType().Name}: {exception.Message}");
            return ExitCodes.Failed;
        }
    }

    private static PosixSignalRegistration Register(PosixSignal signal, CancellationTokenSource interrupted) =>
        PosixSignalRegistration.Create(signal, context =>
        {
            // Suppress the default termination; the process exits once the job has ended.
            context.Cancel = true;
            interrupted.Cancel();
        });
}
