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
    private const int EvidenceMax = 2;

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

        if (HeadlineStory.Of(events, linesMax) is { } told)
        {
            return told;
        }

        var traffic = new Traffic(events, run.Messages);
        List<StoryItem> items = Score(run, events, traffic);
        var part = new FailedPart(run.Violation, events);
        part.LowerOthers(items);
        var faults = new StoryFaults(run, items, part);
        StoryItem[] required =
        [
            .. faults.Required(), .. PreemptionItems.Read(events), .. new LockHolders(traffic).Link().TakeLast(1),
            .. EvidenceIn(items.FindAll(item => item.Evidence != ItemKind.Error || part.Includes(item))), .. part.LastActions(items),
        ];
        List<StoryItem> chosen = Choose(required, Best([.. items.Except(faults.Needless)]), traffic, linesMax - own.Length);
        List<StoryLine> lines = new StoryLayout(chosen, traffic, isCompact: false).Lines();
        lines = lines.Count + own.Length <= linesMax ? lines : new StoryLayout(chosen, traffic, isCompact: true).Lines();
        long? start = faults.Suspect?.Event ?? (own is [.., { Event: > 0 } last] ? last.Event : Likeliest(chosen, run.Need)?.Event);
        return new Story(
            [.. lines.Concat(own).OrderBy(static line => line.At).ThenBy(static line => line.Event)],
            start ?? (run.Violation is null ? 0 : events[^1].Number))
        {
            Faults = faults.Describe(chosen),
            IsDeciding = faults.Suspect is not null && run.Similar!.IsDeciding,
        };
    }

    private static StoryItem? Likeliest(List<StoryItem> chosen, FaultNeed need)
    {
        List<StoryItem> best = [.. chosen.OrderByDescending(static item => item.Score)];
        return best.Find(static item => item is { IsFault: true, IsMinor: false })
            ?? best.Find(item => item.IsFault && need == FaultNeed.Needed)
            ?? best.Find(static item => item.Evidence is ItemKind.Overlap or ItemKind.Switch or ItemKind.Preemption)
            ?? best.Find(static item => item is StoryCall { Remark.Length: > 0 } or StoryCall { LockRemark.Length: > 0 })
            ?? best.FirstOrDefault();
    }

    // An overlap includes its switch.
    private static IEnumerable<StoryItem> EvidenceIn(List<StoryItem> items)
    {
        ILookup<ItemKind, StoryItem> kinds = items.OrderByDescending(static item => item.Score).ToLookup(static item => item.Evidence);
        ItemKind threads = kinds.Contains(ItemKind.Overlap) ? ItemKind.Overlap : ItemKind.Switch;
        ItemKind[] shown = [threads, ItemKind.Stop, ItemKind.Exit, ItemKind.Exception, ItemKind.Error, ItemKind.Lock, ItemKind.Row];
        return shown.SelectMany(kind => kinds[kind].DistinctBy(static item => item.Shape).Take(EvidenceMax));
    }

    private static List<StoryItem> Score(RecordedRun run, TraceRecord[] events, Traffic traffic)
    {
        // A rule and the state of all machines have many terms, but do not point to any event.
        SectionKind[] background = [SectionKind.Hint, SectionKind.Context, SectionKind.State];
        string violation = string.Join('\n', ViolationLines.Of(run, background));
        bool isHang = run.Violation?.Class == ViolationClass.Liveness;
        StoryItem[] logged = [.. LogItems.Read(events, traffic, violation)];
        List<StoryItem> items =
        [
            .. traffic.Exchanges, .. new MachineFaultItems(events, traffic, isHang).Read(),
            .. new NetworkFaultItems(events, traffic).Read(),
            .. logged, .. ExitItems.Read(events, logged),
        ];
        items.RemoveAll(item => item.IsFault && run.Need == FaultNeed.NotNeeded);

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
        && (one is StoryCall first && next is StoryCall second
            ? first.Text == second.Text && first.Steps.Count + second.Steps.Count == 0 && first.Answer?.Text == second.Answer?.Text
                && (first.HasFailed ? second.HasFailed : first.Connection == second.Connection && !second.HasFailed)
            : next.Affected.Count == 0 && one.Shape == next.Shape && one.Mention == next.Mention
                && (one.Text == next.Text ? one.Remark == next.Remark
                    : !one.IsFault && one.Evidence == ItemKind.None && one.Mention < 0.5));

    private static IEnumerable<StoryItem> Best(List<StoryItem> items)
    {
        double scoreMin = Math.Min(StoryWeights.Fault, ShareMin * items.Select(static item => item.Score).DefaultIfEmpty().Max());
        return items.Where(item => item.Score > scoreMin && item.Evidence is not (ItemKind.Switch or ItemKind.Overlap))
            .OrderByDescending(static item => item.Score)
            .DistinctBy(static item => item.Evidence is ItemKind.Exception or ItemKind.Error ? item.Text : (object)item)
            .Take(CandidatesMax);
    }

    private static List<StoryItem> Choose(StoryItem[] required, IEnumerable<StoryItem> best, Traffic traffic, int linesMax)
    {
        List<StoryItem> chosen = [];
        foreach (StoryItem item in required.Concat(best.Where(item => item.Parent is null || chosen.Contains(item.Root))))
        {
            // An indented line needs the request to which it belongs.
            List<StoryItem> more = [.. chosen.Union(item.Explanations.Prepend(item).SelectMany(static one => new[] { one.Root, one }))];
            if (new StoryLayout(more, traffic, isCompact: true).Lines().Count <= linesMax)
            {
                chosen = more;
            }
        }

        return chosen;
    }
}
