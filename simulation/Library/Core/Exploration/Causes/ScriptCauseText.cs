using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using static System.FormattableString;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Formats the cause of a run with a script. It has no random choices, so one run without an element is conclusive.</summary>
internal static class ScriptCauseText
{
    private const int NeedsMax = 20;
    private const int PhrasesMax = 4;

    public static IEnumerable<string> Of(CauseReport report, RecordedRun run)
    {
        if (report.WasShrunk)
        {
            yield return "The given run draws its steps, so it was shrunk first. This report is about the shrunk run.";
        }

        if (report.IsOfOtherSchedule)
        {
            yield return ShrinkReport.OtherScheduleWarning;
        }

        if (report.Needs.Count == 0)
        {
            yield return Conclusion(report, run);
            yield break;
        }

        yield return "The run was repeated without each of its faults and operations:";
        CauseNeed[] needs = [.. report.Needs.OrderBy(static need => !need.IsNeeded)];
        foreach (CauseNeed need in needs.Take(NeedsMax))
        {
            yield return $"  {(need.IsNeeded ? "needed    " : "not needed")}  {need.Subject}";
        }

        if (needs.Length > NeedsMax)
        {
            yield return Invariant($"  and {needs.Length - NeedsMax} more");
        }

        yield return string.Empty;
        yield return Conclusion(report, run);
    }

    private static string Conclusion(CauseReport report, RecordedRun run)
    {
        if (!report.IsFinished)
        {
            return "The search ended before it found a cause: shrink the run first, or allow more time.";
        }

        string[] faults =
            [.. report.Needs.Where(static need => need is { IsNeeded: true, Fault: not null }).Select(static need => need.Subject)];
        string start = faults.Length switch
        {
            0 when report.Needs.Count == 0 => "The failure needs no fault and no request",
            0 => report.FailsWithoutFaults ? "The failure needs no fault" : "The failure needs no particular fault",
            <= PhrasesMax => $"The failure needs {string.Join(", and ", faults)}",
            _ => Invariant($"This run needs {faults.Length} of its faults"),
        };
        return HeadlineStory.LastMajorEvent(run.Events)?.Headline is { } last
            ? $"{start}: check the last major event, \"{last.Text}\", and what follows it." : $"{start}.";
    }
}
