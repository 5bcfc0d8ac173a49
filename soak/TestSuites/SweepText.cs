using SimGraph.Hosting.Driver.Suites;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Says which parts of an application have met faults, and which have not.</summary>
internal static class SweepText
{
    private const int RoutesMax = 40;
    private const int NotesMax = 10;

    public static IEnumerable<string> Lines(SuiteReport report)
    {
        if (report.Sweep is not { } sweep || sweep is { Routes: [], Reached: [] })
        {
            return [];
        }

        string tests = report switch
        {
            { IsShard: true } => "No test of this shard",
            { IsFiltered: true } => "No selected test",
            { Unfinished: not [] } => "No test that has run",
            _ => "No test",
        };
        int routes = sweep.Routes.Union(sweep.Reached).Count();
        return
        [
            $"Faults at {Quantity.Count(sweep.Calls, "call")} of {sweep.Tried.Count} of {Quantity.Count(routes, "route")}: "
                + $"{Quantity.Count(sweep.Trials, "trial")} in {Quantity.Count(sweep.Runs, "run")}.",
            .. Listed($"{tests} reaches", sweep.Routes.Except(sweep.Reached)),
            .. Listed("No successful request with a call to try", sweep.Reached.Except(sweep.Tried).Except(sweep.Unfinished)),
            .. Listed("Not finished in time", sweep.Unfinished),
            .. TestText.Lines(string.Join('\n', sweep.Notes), NotesMax),
        ];
    }

    private static string[] Listed(string label, IEnumerable<string> routes) =>
        routes.Order(StringComparer.Ordinal).ToArray() is [_, ..] names
            ? [$"{label} ({Quantity.Count(names.Length, "route")}): {TestText.Line(FindingText.List(names, RoutesMax))}"] : [];
}
