using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Model.Faults;

/// <summary>The two events between which the drawn faults of a system count events and can begin.</summary>
internal static class FaultWindow
{
    private const long Opened = 1;
    private const long Closed = 2;

    public static void Write(TraceRecorder trace, bool isOpen)
    {
        if (trace.IsRecording)
        {
            trace.Annotate(TraceKind.Note, machine: null, isOpen ? Opened : Closed, isOpen ? "faults: allowed" : "faults: ended");
        }
    }
}
