// This folder runs on the threads of programs. Whatever loads assemblies, hashes text or rents buffers runs in Caller.Unsimulated, so that
// a new process and a warm one execute the same run.

using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>A .NET or native program whose calls can get faults.</summary>
/// <param name="program">The program.</param>
/// <param name="injector">The faults of its run.</param>
/// <param name="watch">Null unless an extension keeps the calls of the program.</param>
internal sealed class CallClient(MachineProgram program, CallInjector injector, ICallWatch? watch)
{
    public MachineProgram Program => program;

    public ICallWatch? Watch => watch;

    /// <summary>Watches the connections that the program opens from now on, unless they are watched already.</summary>
    public void TapConnections() => program.CreateTap ??= (server, port) =>
    {
        watch?.Contacting?.Invoke(server);
        return new WatchedConnection(this, server, port);
    };

    /// <summary>Logs a call that the current thread is about to send, and chooses its fault. It may block.</summary>
    /// <param name="call">The call.</param>
    /// <param name="library">The client library that has opened its connection, if that is known.</param>
    public void Begin(RunningCall call, ClientLibrary? library = null)
    {
        call.Host?.Continue();
        if (call.IsDecoded)
        {
            watch?.Log(call, library);
        }

        injector.Offer(call);

        // The fault may be a crash.
        call.Host?.Continue();
    }

    /// <summary>Adds a fault to the trace that the network does not report itself.</summary>
    public FaultMark? Report(RunningCall call)
    {
        World world = program.Machine.World;
        (string kind, string verb) = call.Fault switch
        {
            { Action: CallAction.Hold } => ("call.delay", "delays"),
            { Action: CallAction.Refuse, Part: CallPart.Request } => (RunCauses.Refusal, "refuses"),
            { Action: CallAction.Refuse } => ("call.redelivery", "repeats"),
            _ => ("call.reset", "resets the connection of"),
        };
        string text = $"{call.Call.Server} {verb} {call.Call.Text}";
        world.CountFault(kind);
        world.Trace.Emit(TraceKind.Fault, program.Machine, text: world.Trace.IsRecording ? text : null);
        return call.Mark = program.Shared.Causes.Latest;
    }
}
