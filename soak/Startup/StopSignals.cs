using System.Diagnostics;
using System.Runtime.InteropServices;

namespace SimGraph.Soak.Startup;

/// <summary>Turns Ctrl-C and SIGTERM into a token. A second Ctrl-C ends the process at once.</summary>
internal sealed class StopSignals : IDisposable
{
    private static readonly TimeSpan CopyDelayMax = TimeSpan.FromSeconds(1);

    private readonly Stopwatch _sinceFirst = new();
    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration[] _registrations;

    public StopSignals() =>
        _registrations =
            [PosixSignalRegistration.Create(PosixSignal.SIGINT, Handle), PosixSignalRegistration.Create(PosixSignal.SIGTERM, Handle)];

    public CancellationToken Interrupted => _source.Token;

    public void Dispose()
    {
        foreach (PosixSignalRegistration registration in _registrations)
        {
            registration.Dispose();
        }

        _source.Dispose();
    }

    private void Handle(PosixSignalContext context)
    {
        // Tools such as timeout send SIGTERM twice: to the process, and to its group.
        bool isCopy = context.Signal == PosixSignal.SIGTERM && _sinceFirst.Elapsed < CopyDelayMax;
        _sinceFirst.Start();
        if (_source.IsCancellationRequested && !isCopy)
        {
            Environment.Exit(ExitCodes.Interrupted);
        }

        context.Cancel = true;
        _source.Cancel();
    }
}
