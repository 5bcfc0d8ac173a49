using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Sends SIGTERM to a process that is stopped, on which a host shuts down.</summary>
internal static class SignalDetours
{
    private const string SignalType = "System.Runtime.InteropServices.PosixSignalRegistration";

    private static SimulatedProcess Process => InterceptedRun.Current.Process;

    [Replaces(SignalType, "Register")]
    private static PosixSignalRegistration Register(PosixSignal signal, Action<PosixSignalContext> handler)
    {
        var registration = (PosixSignalRegistration)RuntimeHelpers.GetUninitializedObject(typeof(PosixSignalRegistration));
        Signals signals = Process.Part<Signals>();

        // A host on Windows takes SIGTERM for the shutdown of the computer, and sleeps in its handler. That for Ctrl-C is the one of Linux.
        if (signal == (OperatingSystem.IsWindows() && handler.Target is IHostLifetime ? PosixSignal.SIGINT : PosixSignal.SIGTERM))
        {
            // A function is stopped by its token, and a built program only by the signal.
            CancellationToken stop = Process.Build is null ? Process.Incarnation.StopRequest.Token : default;
            signals[registration] = (handler, stop.UnsafeRegister(_ => handler(new PosixSignalContext(signal)), null));
        }

        return registration;
    }

    [Detour(SignalType, "Dispose")]
    private static void Unregister(PosixSignalRegistration registration)
    {
        Process.Part<Signals>().Remove(registration, out (Action<PosixSignalContext>, CancellationTokenRegistration OnStop) removed);
        removed.OnStop.Unregister();
    }

    /// <summary>The handlers of one process for SIGTERM.</summary>
    internal sealed class Signals
        : OrderedDictionary<PosixSignalRegistration, (Action<PosixSignalContext> Handler, CancellationTokenRegistration OnStop)>
    {
        /// <summary>Calls the handlers, the newest first. Returns false unless one of them keeps the process alive.</summary>
        public bool Raise()
        {
            var context = new PosixSignalContext(PosixSignal.SIGTERM);
            Values.Reverse().ToList().ForEach(one => one.Handler(context));
            return context.Cancel;
        }
    }
}
