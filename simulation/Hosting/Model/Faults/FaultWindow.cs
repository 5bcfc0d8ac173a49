using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Model.Faults;

/// <summary>The two events between which the drawn faults of a system count events and can begin.</summary>
internal static class FaultWindow
{
    // No other note has a number.
    private const long Opened = 1;
    private const long Closed = 2;

    public static void Write(TraceRecorder trace, bool isOpen)
    {
        if (trace.IsRecording)
        {
            trace.Annotate(TraceKind.Note, machine: null, isOpen ? Opened : Closed, isOpen ? "faults: allowed" : "faults: ended");
        }
    }

    /// <summary>Returns whether the window is open after an event; null if the event does not change that.</summary>
    public static bool? Read(TraceRecord happened) =>
        happened is { Kind: TraceKind.Note, First: Opened or Closed } ? happened.First == Opened : null;
}
