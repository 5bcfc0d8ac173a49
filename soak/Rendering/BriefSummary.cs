using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Linearizability;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Rendering;

/// <summary>What a campaign has done, which promises have held, and what it has left out, in a bounded number of lines.</summary>
internal static class BriefSummary
{
    private const int NameWidth = 16;
    private const int WidthMin = 60;
    private const int FaultLinesMax = 6;
    private const int StruckLinesMax = 2;
    private const int PromiseLinesMax = 8;
    private const int ProbeLinesMax = 3;

    public static IEnumerable<string> Lines(MixReport mix, int width)
    {
        CampaignReport report = mix.Sum();
        int room = Math.Max(WidthMin, width) - NameWidth;
        IEnumerable<string> missed = report.RequiredProbesMissed.Union(report.Probes.Keys.Where(name => report.Probes[name].Hits == 0));
        string[] untested = [.. missed.Select(name => Describe(name, mix))];
        string[] scenarios =
            mix.Parts.Count == 1 ? [] : [.. mix.Reports.Select(static one => $"{one.Scenario} {Quantity.Count(one.Runs)}")];
        int hit = report.Probes.Count(static probe => probe.Value.Hits > 0);
        IReadOnlyList<KeyValuePair<string, long>> tolerated = HostedChecks.ToleratedIn(report.Counters);
        string[] requests = [.. ExerciseText.Requests(report.Counters)];
        string[] struck = requests is [] ? [] : [.. ExerciseText.Struck(report.CountersAndFaults())];
        return
        [
            .. Rows("runs", WrappedList.Lines([.. RunsOf(report)], room, int.MaxValue)),
            .. Rows("by scenario", WrappedList.Lines(scenarios, room, int.MaxValue)),
            .. Rows("virtual time", report.VirtualTime > TimeSpan.Zero ? [Quantity.Time(report.VirtualTime)] : []),
            .. Counted("commits", report.Counters.GetValueOrDefault(Counters.Commits), string.Empty),
            .. Rows("requests", requests),
            .. Rows("faults", AtMost(FaultLinesMax, FaultText.Lines(report.Faults, room)).DefaultIfEmpty("none")),
            .. Rows("struck", WrappedList.Lines(struck, room, StruckLinesMax)),
            .. Rows("promises held", AtMost(PromiseLinesMax, PromiseText.Held(report))),
            .. Rows("not checked", AtMost(PromiseLinesMax, PromiseText.Unchecked(report))),
            .. Counted("probes", hit, $" of {hit + untested.Length} hit (situations that the runs should reach)"),
            .. Rows("untested", WrappedList.Lines(untested, room, ProbeLinesMax)),
            .. Counted("undecided", report.Counters.GetValueOrDefault(WorkloadModels.UndecidedCounter), " histories, too long to check"),
            .. Counted("tolerated", tolerated.Sum(static kind => kind.Value), " unhandled exceptions, which --verbose lists"),
        ];
    }

    private static string Describe(string probe, MixReport mix) =>
        mix.Parts.Select(part => (part.Scenario as IDescribedProbes)?.DescribeProbe(probe)).OfType<string>().FirstOrDefault(probe);

    private static IEnumerable<string> RunsOf(CampaignReport report)
    {
        yield return $"{Quantity.Count(report.Runs)} in {Quantity.Time(report.WallTime)}";
        if (report.Sweeps > 0)
        {
            yield return $"plus {Quantity.Count(report.Sweeps)} disturbed at a rare moment";
        }

        if (report.RunsTwice > 0)
        {
            yield return $"{Quantity.Count(report.RunsTwice)} run twice and compared";
        }
    }

    private static string[] AtMost(int count, string[] lines) =>
        lines.Length <= count ? lines : [.. lines[..(count - 1)], $"and {lines.Length - count + 1} more, which --verbose lists"];

    private static IEnumerable<string> Counted(string name, long count, string rest) =>
        Rows(name, count == 0 ? [] : [Quantity.Count(count) + rest]);

    private static IEnumerable<string> Rows(string name, IEnumerable<string> lines) =>
        lines.Select((line, index) => $"  {(index == 0 ? name : string.Empty)}".PadRight(NameWidth) + line.ReplaceLineEndings(" "));
}
