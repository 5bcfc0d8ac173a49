// The search tries the faults first, so one that ends at its time limit still names those that it has shown to be needed. If other faults
// of the run can take the place of one, the sentence says that the failure has several causes.

using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;
using static System.FormattableString;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Formats the cause of a failure as lines of text.</summary>
internal static class CauseText
{
    private const int NeedsMax = 8;
    private const int PhrasesMax = 3;
    private const int SubjectLengthMax = 80;

    /// <summary>Lists what the failure needs and when it was decided. The last line is one sentence that says what to check.</summary>
    public static IReadOnlyList<string> Of(CauseReport report)
    {
        RecordedRun run = report.Run ?? new RecordedRun(string.Empty, [], report.Outcome.Result.Violation);
        if (report.IsOfScript)
        {
            return [.. ScriptCauseText.Of(report, run)];
        }

        var context = new FaultContext(run);
        CauseNeed[] needed = Needed(report.Needs);
        string[] details = [.. NeedsOf(report.Needs, needed, context), .. UnvariedOf(report), .. SealingOf(report)];
        return
        [
            .. details,
            .. details.Length > 0 ? (string[])[string.Empty] : [],
            Conclusion(report, needed, run, context),
        ];
    }

    /// <summary>Leaves out a group of options if one of them is needed, and options that may merely perturb a rare failure.</summary>
    private static CauseNeed[] Needed(IReadOnlyList<CauseNeed> needs)
    {
        CauseNeed[] all = [.. needs.Where(static need => need.IsNeeded && (need.Fault is not null || need.Tried > 0))];
        return
        [
            .. all.Where(need => !all.Any(part => part.Subject.StartsWith($"{need.Subject}.", StringComparison.Ordinal)))
                .OrderBy(static need => need.Fault is null).ThenBy(static need => need.Fault?.Event?.Number),
        ];
    }

    private static IEnumerable<string> NeedsOf(IReadOnlyList<CauseNeed> needs, CauseNeed[] needed, FaultContext context)
    {
        string[] lines =
        [
            .. needed.Take(NeedsMax).Select(need => $"  needed      {Describe(need, context)}"),
            .. needed.Length > NeedsMax ? (string[])[Invariant($"  needed      {needed.Length - NeedsMax} more")] : [],
            .. NotNeeded([.. needs.Where(static need => !need.IsNeeded)]),
            .. needs.Count(static need => need is { IsNeeded: true, Fault: null, Tried: 0 }) is > 0 and var unclear
                ? (string[])[$"  unclear     {Others(unclear)}: this seed passes without each, but other seeds pass with them too"] : [],
        ];
        return lines.Length == 0 ? [] : lines.Prepend("The run was repeated without each of its faults, options and operations:");
    }

    private static string Describe(CauseNeed need, FaultContext context)
    {
        string others = need.Tried > 0 ? Invariant($", nor with {need.Tried} other seeds") : string.Empty;
        string time = need.Fault?.Event is { } happened ? Invariant($", at {happened.At.TotalSeconds:0.000} s") : string.Empty;
        string proof = need.WithAllOthers switch
        {
            VariantEnd.FailsAlike => "other faults of this run can take its place",
            VariantEnd.Unknown => $"with fewer faults, this seed does not fail otherwise{others}",
            _ => $"this seed does not fail otherwise{others}",
        };
        return need.Fault is { } fault ? $"{context.Of(fault).Phrase}{time}: {proof}" : $"{need.Without}: nothing fails{others}";
    }

    private static IEnumerable<string> NotNeeded(CauseNeed[] needs)
    {
        int others = needs.Count(static need => need.Fault is null);
        string[] parts =
        [
            .. needs.Select(static need => need.Fault).OfType<OccurredFault>().GroupBy(static fault => fault.Name)
                .Select(static kind => FaultNouns.Counted(kind.Key, kind.Sum(static fault => fault.Count))),
            .. others > 0 ? (string[])[Others(others)] : [],
        ];
        return parts.Chunk(4).Select(static some => $"  not needed  {string.Join(", ", some)}");
    }

    private static string Others(int count) => count == 1 ? "one option or operation" : Invariant($"{count} options or operations");

    private static IEnumerable<string> UnvariedOf(CauseReport report) => report.Unvaried is [] ? []
        : [$"These faults could not be varied, because no element of the plan removes them: {string.Join(", ", report.Unvaried)}."];

    private static IEnumerable<string> SealingOf(CauseReport report)
    {
        if (report.IsOfThePlan)
        {
            yield return Invariant($"All {report.Trials[0].Tried} other seeds fail with the same plan, so no random choice decides.");
        }

        if (report.Sealed is not { } choice || report.Trials.LastOrDefault(static trial => trial.Escaped > 0) is not { } before)
        {
            yield break;
        }

        string time = Invariant($"{(choice.Event?.At ?? TimeSpan.Zero).TotalSeconds:0.000} s");
        string machine = choice.Choice.Machine == 0 ? "the world" : Invariant($"machine {choice.Choice.Machine}");
        yield return $"The deciding choice comes at {time}: "
            + Invariant($"{before.Escaped} of {before.Tried} variants avoid the failure before it, and none after it.");
        yield return Invariant($"  choice      {choice.Choice.Site} of {machine}, its number {choice.Choice.Ordinal + 1}: ")
            + Invariant($"{choice.Choice.Value} below {choice.Choice.Bound}");
    }

    private static string Conclusion(CauseReport report, CauseNeed[] needed, RecordedRun run, FaultContext context)
    {
        (string Phrase, string Advice)[] faults = [.. needed.Select(static need => need.Fault).OfType<OccurredFault>().Select(context.Of)];
        bool hasSeveralCauses = needed.Any(static need => need.HasSubstitute);
        if (faults.Length > PhrasesMax)
        {
            return Invariant($"This run {(hasSeveralCauses ? "fails with" : "needs")} {faults.Length} of its faults, ")
                + Invariant($"and last of all {faults[^1].Phrase}: ")
                + $"shrink it to find a run with fewer, and {faults[^1].Advice}.";
        }

        if (faults.Length > 0)
        {
            string verb = hasSeveralCauses ? "has several causes. One is" : "needs";
            return $"The failure {verb} {string.Join(", and ", faults.Select(static fault => fault.Phrase))}: {faults[^1].Advice}.";
        }

        if (!report.IsFinished && !report.FailsWithoutFaults && report.Sealed is null)
        {
            return "The search ended before it found a cause: shrink the run first, or allow more time.";
        }

        // Long phrases come last, because a group lists all its parts.
        string subjects = string.Join(
            " and ", needed.Select(static need => need.Subject).OrderBy(static subject => subject.Length > SubjectLengthMax)
                .Take(PhrasesMax).Select(static subject => StoryText.Printable(subject, SubjectLengthMax)));

        // If no fault could be removed by itself, a needed option or operation may be what injects the faults.
        bool mayInjectFaults = report.Needs.All(static need => need.Fault is null) && report.Needs.Any(static need => need.IsNeeded);
        if (mayInjectFaults && !report.FailsWithoutFaults && report.Unvaried is [])
        {
            string claim = needed is [] ? "may need a fault that an option injects" : $"needs {subjects}";
            return $"The failure {claim}{Decision(report, run, context)}.";
        }

        string start = report.FailsWithoutFaults ? "The failure needs no fault"
            : report.Unvaried.Count > 0 ? "The failure may need a fault that could not be varied"
            : report.IsFinished ? "The failure needs no particular fault" : "None of the faults tried so far is needed";
        string options = needed.Length == 0 ? string.Empty : $", {(report.Unvaried is [] ? "but" : "and")} it needs {subjects}";
        return $"{start}{options}{Decision(report, run, context)}.";
    }

    private static string Decision(CauseReport report, RecordedRun run, FaultContext context)
    {
        string site = report.Sealed?.Choice.Site ?? string.Empty;
        bool isOrder = Array.Exists(
            ["schedule", "network.", "disk.", "hosted.switch", "hosted.stall", "hosted.timer", "hosted.pool", "native."],
            prefix => site.StartsWith(prefix, StringComparison.Ordinal));
        if (report.Unvaried.Count > 0 && !isOrder)
        {
            // Another random value may avoid the failure only because it shifts those faults.
            return ": list the faults in the scenario's plan to test that";
        }

        long number = report.Sealed?.Event?.Number ?? (run.Story.StartEvent > 0 ? run.Story.StartEvent : run.Events.Count);
        long end = run.Events.FirstOrDefault(static happened => happened.Kind == TraceKind.Violation)?.Number ?? long.MaxValue;
        string place = run.Story.Lines.LastOrDefault(line => line.Event <= number && line.Event < end) is { } near
            ? $"after \"{near.Text}\"" : $"before the check {run.Violation?.Name}";
        if (report.Sealed is not null && !isOrder)
        {
            return $", and the random value {site} decides: check the code that uses it {place}";
        }

        string decides = report.IsOfThePlan ? ", and it occurs with every seed that was tried"
            : isOrder ? ", and the order of events decides" : string.Empty;
        return context.OverlapAt(number) is { } overlap ? $"{decides}: check what happens when {overlap}"
            : isOrder ? $"{decides}: check which work runs at the same time {place}"
            : $"{decides}: check the code that runs {place}";
    }
}
