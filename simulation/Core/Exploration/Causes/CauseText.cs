using static System.FormattableString;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Formats the cause of a failure as lines of text.</summary>
public static class CauseText
{
    /// <summary>Lists what the failure depends on, how many variants avoid it at each branch point, and the deciding choice.</summary>
    public static IReadOnlyList<string> Of(CauseReport report)
    {
        ArgumentNullException.ThrowIfNull(report);
        return [.. NeedsOf(report.Needs), .. TrialsOf(report), .. SealingOf(report)];
    }

    private static IEnumerable<string> NeedsOf(IReadOnlyList<CauseNeed> needs)
    {
        if (needs.Count == 0)
        {
            return ["Nothing was taken out of its plan."];
        }

        return
        [
            "What the failure needs: each change to the plan, and whether the run still fails in the same way",
            .. needs.Where(static need => need.IsNeeded)
                .Select(static need => Invariant($"  needed      {need.Without}: nothing fails, nor with {need.Tried} other seeds")),
            .. needs.Where(static need => need is { FailsAtOnce: false, Failing: > 0 })
                .Select(static need => Invariant($"  not needed  {need.Without}: {need.Failing} of {need.Tried} other seeds fail")),
            .. needs.Where(static need => need.FailsAtOnce)
                .Select(static need => $"  not needed  {need.Without}: the same seed fails"),
        ];
    }

    private static IEnumerable<string> TrialsOf(CauseReport report) => report.Trials.Count == 0
        ? []
        :
        [
            string.Empty,
            "Variants that keep the first choices and take all later ones from another seed",
            "  choices kept       escaped",
            .. report.Trials.Select(static trial => Invariant($"  {trial.Choices,12:N0}  {trial.Escaped,5} of {trial.Tried}")),
        ];

    private static IEnumerable<string> SealingOf(CauseReport report)
    {
        if (report.IsOfThePlan)
        {
            yield return string.Empty;
            yield return "Every variant fails: the plan decides, whatever the random choices are.";
        }

        if (report.Sealed is not { } choice)
        {
            yield break;
        }

        string machine = choice.Choice.Machine == 0 ? "the world" : Invariant($"machine {choice.Choice.Machine}");
        string which = Invariant($"{choice.Choice.Site} of {machine}, its number {choice.Choice.Ordinal + 1}");
        yield return string.Empty;
        yield return "Deciding choice: after it, no tried variant avoids the failure; before it, some do";
        string chosen = Invariant($"{choice.Choice.Value} below {choice.Choice.Bound}");
        yield return Invariant($"  choice     {choice.Number} of {report.Choices}: {which}: {chosen}");
        if (choice.Event is { } before)
        {
            yield return Invariant($"  after      step {before.Step}, this event:");
            yield return Trace.EventLine.Head;
            yield return Trace.EventLine.Format(before);
        }
    }
}
