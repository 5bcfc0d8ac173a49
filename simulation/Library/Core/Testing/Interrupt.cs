using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Testing;

/// <summary>Notices Ctrl-C while a test runs. A test runner handles that signal itself, and then waits for its running tests.</summary>
internal sealed class Interrupt : IDisposable
{
#pragma warning disable CA2213 // It holds no timer and no handle, and a handler may still be running.
    private readonly CancellationTokenSource _source = new();
#pragma warning restore CA2213
    private readonly PosixSignalRegistration _registration;

    public Interrupt() => _registration = PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => _source.Cancel());

    public CancellationToken Token => _source.Token;

    public void Dispose() => _registration.Dispose();
}
