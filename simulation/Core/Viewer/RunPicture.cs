using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Viewer;

namespace SimGraph.Simulation.Trace.Picture;

/// <summary>Draws a run as an HTML page.</summary>
public static class RunPicture
{
    /// <param name="events">The complete trace.</param>
    /// <param name="title">The name of the run.</param>
    /// <param name="verdict">The run's result.</param>
    public static string Draw(IReadOnlyList<TraceRecord> events, string title, string verdict)
    {
        ArgumentNullException.ThrowIfNull(events);
        Violation? violation = null;
        if (events.FirstOrDefault(static record => record.Kind == TraceKind.Violation) is { } found)
        {
            string[] parts = (found.Text ?? string.Empty).Split(": ", 2);
            violation = new Violation((ViolationClass)found.First, parts[0], parts[^1], found.Step, found.At);
        }

        return RunPage.Write(new RecordedRun(title, events, violation), verdict);
    }
}
