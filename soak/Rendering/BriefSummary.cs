using SimGraph.Hosting.Model.Description;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Linearizability;

namespace SimGraph.Soak.Rendering;

/// <summary>The figures of a campaign in a few lines, and one for each service.</summary>
internal static class BriefSummary
{
    private const int NameWidth = 16;
    private const int WidthMin = 60;
    private const int FaultLinesMax = 2;
    private const int ProbeLinesMax = 3;

    public static IEnumerable<string> Lines(CampaignReport report, int width)
    {
        int room = Math.Max(WidthMin, width) - NameWidth;
        KeyValuePair<string, long>[] families =
            [.. FaultFamilies.Sum(report.Faults.Select(static kind => KeyValuePair.Create(kind.Key, kind.Value.Total)))];
        string[] faults = [.. families.Select(static family => $"{family.Key} {Quantity.ShortCount(family.Value)}").DefaultIfEmpty("none")];
        string[] untested = [.. report.RequiredProbesMissed.Union(report.Probes.Keys.Where(name => report.Probes[name].Hits == 0))];
        int hit = report.Probes.Count(static probe => probe.Value.Hits > 0);
        IReadOnlyList<KeyValuePair<string, long>> tolerated = HostedChecks.ToleratedIn(report.Counters);
        string[] requests = [.. ExerciseText.Requests(report.Counters)];
        string twice = report.RunsTwice > 0 ? $", {Quantity.Count(report.RunsTwice)} run twice and compared" : string.Empty;
        string sweeps = report.Sweeps == 0 ? string.Empty
            : $" and {Quantity.Count(report.Sweeps)} {(report.Sweeps == 1 ? "sweep" : "sweeps")}";
        return
        [
            Row("runs", $"{Quantity.Count(report.Runs)}{sweeps} in {Quantity.Time(report.WallTime)}{twice}"),
            Row("virtual time", Quantity.Time(report.VirtualTime)),
            .. Counted("commits", report.Counters.GetValueOrDefault(Counters.Commits), string.Empty),
            .. requests.Select(static (line, index) => Row(index == 0 ? "requests" : string.Empty, line)),
            .. List("faults", faults, room, FaultLinesMax),
            .. List("struck", requests is [] ? [] : [.. ExerciseText.Struck(report.CountersAndFaults())], room, FaultLinesMax),
            .. Counted("probes", hit, $" of {hit + untested.Length} hit"),
            .. List("untested", untested, room, ProbeLinesMax),
            .. Counted("undecided", report.Counters.GetValueOrDefault(WorkloadModels.UndecidedCounter), " histories, too long to check"),
            .. Counted("tolerated", tolerated.Sum(static kind => kind.Value), " unhandled exceptions, which --verbose lists"),
        ];
    }

    private static string Row(string name, string text) => $"  {name}".PadRight(NameWidth) + text;

    private static string[] Counted(string name, long count, string rest) => count == 0 ? [] : [Row(name, Quantity.Count(count) + rest)];

    private static IEnumerable<string> List(string name, string[] items, int room, int linesMax)
    {
        int next = 0;
        for (int line = 1; line <= linesMax && next < items.Length; line++)
        {
            string Ending(int shown) => shown == items.Length ? string.Empty : line < linesMax ? "," : $", and {items.Length - shown} more";
            string text = items[next++];
            while (next < items.Length && $"{text}, {items[next]}{Ending(next + 1)}".Length <= room)
            {
                text = $"{text}, {items[next++]}";
            }

            yield return Row(line == 1 ? name : string.Empty, text.ReplaceLineEndings(" ") + Ending(next));
        }
    }
}
