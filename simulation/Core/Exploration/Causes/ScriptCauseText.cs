using SimGraph.Simulation.Reports;
using static System.FormattableString;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Formats the cause of a run with a script. It has no random choices, so one run without an element is conclusive.</summary>
internal static class ScriptCauseText
{
    private const int NeedsMax = 20;
    private const int PhrasesMax = 4;

    public static IEnumerable<string> Of(CauseReport report, Story story)
    {
        if (report.WasShrunk)
        {
            yield return "The given run draws its steps, so it was shrunk first. This report is about the shrunk run.";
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
        yield return Conclusion(report, story);
    }

    private static string Conclusion(CauseReport report, Story story)
    {
        if (!report.IsFinished)
        {
            return "The search ended before it found a cause: shrink the run first, or allow more time.";
        }

        string[] faults =
            [.. report.Needs.Where(static need => need is { IsNeeded: true, Fault: not null }).Select(static need => need.Subject)];
        string start = faults.Length switch
        {
            0 => report.FailsWithoutFaults ? "The failure needs only these operations" : "The failure needs no particular fault",
            <= PhrasesMax => $"The failure needs {string.Join(", and ", faults)}",
            _ => Invariant($"This run needs {faults.Length} of its faults"),
        };
        return story.Lines.FirstOrDefault(line => line.Event == story.DecidingEvent) is { } deciding
            ? $"{start}: check what happens from \"{deciding.Text}\" on." : $"{start}.";
    }
}
