using System.Globalization;
using SimGraph.Coyote.Engine;
using SimGraph.Simulation.Suites.Zoom;

namespace SimGraph.Coyote.Tests.Zoom;

/// <summary>Selects the calls to replay: those requested by `simgraph zoom` or a trace, otherwise the samples.</summary>
internal sealed record ZoomRequest(IReadOnlyList<ZoomFile> Files, int Schedules, string? VerdictFile)
{
    private const int SampleSchedules = 60;

    internal static ZoomRequest Read()
    {
        if (CoyoteReplay.Current is { } replay)
        {
            return new ZoomRequest(replay.Asked.Input is { } input ? [ZoomFile.Parse(input)] : [], 1, null);
        }

        if (Environment.GetEnvironmentVariable(ZoomFile.FileVariable) is { Length: > 0 } file)
        {
            string? schedules = Environment.GetEnvironmentVariable(ZoomFile.SchedulesVariable);
            return new ZoomRequest(
                [ZoomFile.Parse(File.ReadAllText(file))],
                int.Parse(schedules ?? "1", CultureInfo.InvariantCulture),
                Environment.GetEnvironmentVariable(ZoomFile.VerdictVariable));
        }

        return new ZoomRequest(Samples(), SampleSchedules, null);
    }

    internal static ZoomFile Sample(string component) => Samples().First(file => file.Head.Component == component);

    private static ZoomFile[] Samples() =>
    [
        .. Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "Zoom", "Samples"), "*" + ZoomFile.Extension)
            .Order(StringComparer.Ordinal)
            .Select(static file => ZoomFile.Parse(File.ReadAllText(file))),
    ];
}
