using System.Runtime.InteropServices;

namespace SimGraph.Server;

/// <summary>Intercepts SIGINT and SIGTERM, so that the process can shut down gracefully instead of being killed.</summary>
internal sealed class ProcessSignals : IDisposable
{
    // SIGXFSZ has this number on Linux and on macOS.
    private const PosixSignal FileSizeExceeded = (PosixSignal)25;

    private readonly TaskCompletionSource<int> _signalled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PosixSignalRegistration _interrupt;
    private readonly PosixSignalRegistration _terminate;
    private readonly CancellationTokenRegistration _cancelled;

    /// <param name="cancellationToken">Treated as SIGINT.</param>
    public ProcessSignals(CancellationToken cancellationToken)
    {
        _interrupt = Register(PosixSignal.SIGINT, ExitCodes.Interrupted);
        _terminate = Register(PosixSignal.SIGTERM, ExitCodes.Stopped);
        _cancelled = cancellationToken.Register(() => _signalled.TrySetResult(ExitCodes.Interrupted));
    }

    /// <summary>Completes on the first signal, with the corresponding exit code.</summary>
    public Task<int> First => _signalled.Task;

    /// <summary>
    /// By default, a write beyond <c>ulimit -f</c> kills the process without a message. While the result is reachable, the write fails
    /// instead. Do not dispose it: signals are handled on another thread, so one may still be pending when the program returns.
    /// </summary>
    public static IDisposable? IgnoreFileSizeLimit() =>
        OperatingSystem.IsWindows() ? null : PosixSignalRegistration.Create(FileSizeExceeded, static context => context.Cancel = true);

    public void Dispose()
    {
        _interrupt.Dispose();
        _terminate.Dispose();
        _cancelled.Dispose();
    }

    private PosixSignalRegistration Register(PosixSignal signal, int exitCode) => PosixSignalRegistration.Create(signal, context =>
    {
        context.Cancel = true;
        _signalled.TrySetResult(exitCode);
    });
}
