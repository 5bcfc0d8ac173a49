using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Testing;

/// <summary>Notices Ctrl-C. A test runner handles that signal itself, waits for its tests, and may start further rows.</summary>
internal static class Interrupt
{
    private static readonly (CancellationToken Token, PosixSignalRegistration Registration) Listener = Listen();

    /// <summary>Stays cancelled for the rest of the process.</summary>
    public static CancellationToken Token => Listener.Token;

    private static (CancellationToken, PosixSignalRegistration) Listen()
    {
#pragma warning disable CA2000 // It lasts as long as the process.
        var source = new CancellationTokenSource();
#pragma warning restore CA2000
        return (source.Token, PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => source.Cancel()));
    }
}
