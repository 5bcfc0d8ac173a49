using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Computes the <see cref="Story"/> of a run: it turns events into items, scores them, and keeps the best ones that fit.</summary>
internal static class StorySelection
{
    public const int LinesMax = 15;

    /// <summary>Items below this share of the best score are omitted even if there is room, because they would only distract.</summary>
    private const double ShareMin = 0.33;
    private const int CandidatesMax = 60;

    public static Story Of(RecordedRun run, int linesMax = LinesMax)
    {
        // Events after the violation belong to the shutdown.
        int count = run.Events.TakeWhile(static happened => happened.Kind != TraceKind.Violation).Count();
        TraceRecord[] events = [.. run.Events.Take(run.Conflict is { Event: > 0 } conflict ? (int)conflict.Event : count + 1)];
        StoryLine[] own = [.. run.OwnLines.Concat(ConflictLines.Of(run.Conflict)).TakeLast(linesMax)
            .Select(static line => line with { Text = StoryText.Printable(line.Text, StoryLayout.LineLengthMax) })];
        if (events is [])
        {
            return new Story(own, 0);
        }

        var traffic = new Traffic(events, run.Messages);
        List<StoryItem> chosen = Choose(Score(run, events, traffic), traffic, linesMax - own.Length);
        List<StoryLine> lines = new StoryLayout(chosen, traffic, isCompact: false).Lines();
        lines = lines.Count + own.Length <= linesMax ? lines : new StoryLayout(chosen, traffic, isCompact: true).Lines();
        StoryItem? deciding = chosen.Find(item => item.IsFault && item.Score > 0.9 * chosen[0].Score)
            ?? chosen.Find(static item => item is Exchange { Remark.Length: > 0 })
            ?? chosen.Find(item => item.IsFault && item.Score > 0.5 * chosen[0].Score) ?? chosen.FirstOrDefault();
        return new Story(
            [.. lines.Concat(own).OrderBy(static line => line.At).ThenBy(static line => line.Event)],
            own is [.., { Event: > 0 } last] ? last.Event : deciding?.Event ?? (run.Violation is null ? 0 : events[^1].Number));
    }

    private static List<StoryItem> Score(RecordedRun run, TraceRecord[] events, Traffic traffic)
    {
        // A rule and the state of all machines have many terms, but do not point to any event.
        SectionKind[] background = [SectionKind.Hint, SectionKind.Context, SectionKind.State];
        string violation = string.Join('\n', ViolationLines.Of(run, background));
        bool isHang = run.Violation?.Class == ViolationClass.Liveness;
        List<StoryItem> items =
        [
            .. traffic.Exchanges, .. new MachineFaults(events, traffic, isHang).Read(), .. new NetworkFaultItems(events, traffic).Read(),
            .. LogItems.Read(events, violation),
        ];

        // The values in an exception's message say more than the number of the machine that has thrown it.
        ViolationTerms.Rate(
            items, violation,
            ViolationLines.Of(run, run.Violation?.ExceptionType is null ? background : [SectionKind.Subject, .. background]));
        items = Collapse(items.OrderBy(static item => item.Event));
        new StoryScores(items, traffic, isHang).Assign(events[^1]);
        return items;
    }

    /// <summary>Merges consecutive items that are equal, or that differ only in numbers which the violation does not name.</summary>
    private static List<StoryItem> Collapse(IEnumerable<StoryItem> items)
    {
        List<StoryItem> merged = [];
        foreach (StoryItem item in items)
        {
            if (merged is [.., var last] && AreAlike(last, item))
            {
                last.Count++;
                last.Remark = last.Text == item.Text ? last.Remark : $" … {WithoutMachine(item)}";
            }
            else
            {
                merged.Add(item);
            }
        }

        return merged;
    }

    private static string WithoutMachine(StoryItem item) => item.Text.StartsWith($"{item.Source.Machine} ", StringComparison.Ordinal)
        ? item.Text[(item.Source.Machine.Length + 1)..] : item.Text;

    private static bool AreAlike(StoryItem one, StoryItem next) => one.Source.Machine == next.Source.Machine && one.Parent == next.Parent
        && (one is Exchange first && next is Exchange second
            ? first.Text == second.Text && first.Steps.Count + second.Steps.Count == 0 && first.Answer?.Text == second.Answer?.Text
                && (first.HasFailed ? second.HasFailed : first.Connection == second.Connection && !second.HasFailed)
            : next.Affected.Count == 0 && one.Shape == next.Shape && one.Mention == next.Mention
                && (one.Text == next.Text ? one.Remark == next.Remark : !one.IsFault && one.Mention < 0.5));

    private static List<StoryItem> Choose(List<StoryItem> items, Traffic traffic, int linesMax)
    {
        List<StoryItem> chosen = [];
        double scoreMin = Math.Min(StoryWeights.Fault, ShareMin * items.Select(static item => item.Score).DefaultIfEmpty().Max());
        items.RemoveAll(item => item.Score <= scoreMin);
        foreach (StoryItem item in items.OrderByDescending(static item => item.Score).Take(CandidatesMax))
        {
            if (item.Parent is null || chosen.Contains(item.Root))
            {
                chosen.Add(item);
                if (new StoryLayout(chosen, traffic, isCompact: true).Lines().Count > linesMax)
                {
                    chosen.Remove(item);
                }
            }
        }

        return chosen;
    }
}
