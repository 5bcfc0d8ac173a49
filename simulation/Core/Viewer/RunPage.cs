using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Picture;

namespace SimGraph.Simulation.Viewer;

/// <summary>Writes a run as one HTML page that works offline.</summary>
internal static class RunPage
{
    internal static string Write(RecordedRun run) =>
        RunPicture.Draw(run.Events, run.Title, run.Violation is { } violation ? $"{violation.Name}: {violation.Message}" : "Passed");
}
