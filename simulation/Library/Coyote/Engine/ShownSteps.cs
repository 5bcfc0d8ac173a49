using SimGraph.Coyote.Hooks;

namespace SimGraph.Coyote.Engine;

/// <summary>Selects the steps of a report: waits, and accesses to memory that several operations use and one of them writes.</summary>
internal static class ShownSteps
{
    private const int StepsShown = 24;
    private const int UsesShown = 8;
    private const int NearSwitch = 5;
    private const int AtEnd = 2;

    /// <summary>Returns the lines of the steps around the switches, or without any those of the last steps.</summary>
    internal static List<string> Describe(Step[] log, SwitchMark[] switches)
    {
        HashSet<string> shared = [.. log.Where(static step => step.Kind != StepKind.Wait).GroupBy(static step => step.Subject)
            .Where(IsContended).Select(static accesses => accesses.Key)];
        int[] kept = [.. Enumerable.Range(0, log.Length).Where(at => log[at].Kind == StepKind.Wait || shared.Contains(log[at].Subject))];
        kept = [.. kept.Where((at, index) => index == 0 || log[at] != log[kept[index - 1]]
            || Array.Exists(switches, one => kept[index - 1] < one.Position && one.Position <= at))];
        Step[] steps = Array.ConvertAll(kept, at => log[at]);
        Queue<SwitchMark> marks = new(switches.Select(one => one with { Position = kept.Count(at => at < one.Position) }));
        IEnumerable<int> shown = marks.Count == 0 ? Last(steps)
            : marks.SelectMany(mark => Around(steps, mark)).Concat(Enumerable.Range(0, steps.Length).TakeLast(AtEnd));

        List<string> lines = [];
        int previous = -1;
        foreach (int index in shown.Union(LastLostUpdate(steps)).Order())
        {
            lines.AddRange(previous >= 0 && index > previous + 1 ? ["..."] : []);
            while (marks.TryPeek(out SwitchMark? mark) && mark.Position <= index)
            {
                lines.Add(marks.Dequeue().ToString());
            }

            lines.Add(steps[previous = index].ToString());
        }

        return steps is [] ? [] : [.. lines, .. marks.Select(static mark => mark.ToString())];
    }

    // The steps of the overtaken operation on both sides, and what the others do meanwhile: at first, at last, and to the same memory.
    private static IEnumerable<int> Around(Step[] steps, SwitchMark mark)
    {
        int[] all = [.. Enumerable.Range(0, steps.Length)];
        int[] before = [.. all[..mark.Position].Where(index => steps[index].Operation == mark.Overtaken).TakeLast(NearSwitch)];
        int[] after = [.. all[mark.Position..].Where(index => steps[index].Operation == mark.Overtaken).Take(NearSwitch)];
        int[] meanwhile = all[mark.Position..after.FirstOrDefault(steps.Length)];
        int[] first = [.. meanwhile.Take(NearSwitch)];
        IEnumerable<int> conflicts = meanwhile.DistinctBy(index => steps[index])
            .Where(index => before.Concat(after).Any(own => AreInConflict(steps[own], steps[index])));

        // The first access that one of the early steps has come before. It may be that of a third operation.
        IEnumerable<int> overtaken =
            first.SelectMany(early => all[early..].Where(late => AreInConflict(steps[early], steps[late])).Take(1));
        return [.. before, .. first, .. conflicts.Take(NearSwitch), .. meanwhile.TakeLast(1), .. after, .. overtaken.Order().Take(1)];
    }

    private static bool AreInConflict(Step one, Step other) => one.Operation != other.Operation && one.Subject == other.Subject
        && one.Kind != StepKind.Wait && (one.Kind, other.Kind) is not (StepKind.Read, StepKind.Read);

    private static IEnumerable<int> Last(Step[] steps)
    {
        // Uses have their own allowance, because most of them, such as logging, explain nothing.
        int[] all = [.. Enumerable.Range(0, steps.Length)];
        int start = all.Where(index => steps[index].Kind != StepKind.Use).SkipLast(StepsShown).LastOrDefault(-1) + 1;
        int[] last = [.. all[start..].Except(all.Where(index => steps[index].Kind == StepKind.Use).SkipLast(UsesShown))];

        // A lost update begins with a read, after which its thread may pause for long.
        HashSet<Step> writes = [.. last.Select(index => steps[index]).Where(static step => step.Kind == StepKind.Write)];
        return all[..start].DistinctBy(index => steps[index])
            .Where(index => steps[index].Kind == StepKind.Read && writes.Contains(steps[index] with { Kind = StepKind.Write }))
            .Concat(last);
    }

    // The positions of the last write that overwrites one which its operation has not seen, of that one, and of the reads before both.
    private static int[] LastLostUpdate(Step[] steps)
    {
        Dictionary<(ulong Operation, string Subject), int> reads = [];
        Dictionary<string, (int Read, int Write)> updates = [];
        int[] lost = [];
        foreach ((int index, Step step) in steps.Index())
        {
            if (step.Kind == StepKind.Read)
            {
                reads[(step.Operation, step.Subject)] = index;
            }
            else if (step.Kind == StepKind.Write && reads.Remove((step.Operation, step.Subject), out int read))
            {
                bool overwrites = updates.TryGetValue(step.Subject, out (int Read, int Write) other) && other.Write > read;
                lost = overwrites ? [other.Read, other.Write, read, index] : lost;
                updates[step.Subject] = (read, index);
            }
        }

        return lost;
    }

    // The set-up of a test writes much that its tasks only read later, and that explains nothing.
    private static bool IsContended(IEnumerable<Step> accesses) =>
        accesses.Any(static step => step is { Kind: StepKind.Write or StepKind.Use, Operation: not 0 })
        && accesses.DistinctBy(static step => step.Operation).Skip(1).Any();
}
