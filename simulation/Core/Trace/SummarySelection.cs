namespace SimGraph.Simulation.Trace;

/// <summary>Chooses the lines of a summary that tell most.</summary>
internal static class SummarySelection
{
    /// <summary>One line in so many is kept for power losses that cost a write, whatever else happened.</summary>
    private const int LossShare = 4;

    /// <param name="lines">All lines, in order.</param>
    /// <param name="involved">The machines that had to do with the violation.</param>
    /// <param name="linesMax">How many to choose.</param>
    public static IEnumerable<SummaryLine> Choose(IReadOnlyList<SummaryLine> lines, HashSet<string> involved, int linesMax)
    {
        // Programs log much: their logs count as operations only if nothing else does.
        SummaryWeight operation = lines.Any(static line => line.Weight == SummaryWeight.Operation)
            ? SummaryWeight.Operation
            : SummaryWeight.Log;

        // Operations before and after a fault stay apart: that order is what a reader looks for.
        List<SummaryLine> main = Latest(lines.Where(line => line.Weight == operation || line.Weight >= SummaryWeight.Fault));
        SummaryLine[] losses = [.. InvolvedFirst(main.Where(static line => line.Weight == SummaryWeight.Loss))];
        int lossesKept = Math.Max(1, linesMax / LossShare);
        IEnumerable<SummaryLine> faults = InvolvedFirst(
            losses.Skip(lossesKept)
                .Concat(main.Where(static line => line.Weight == SummaryWeight.Fault))
                .Concat(Latest(lines.Where(static line => line.Weight == SummaryWeight.Trouble))));
        return main.Where(static line => line.Weight == SummaryWeight.Violation)
            .Concat(losses.Take(lossesKept))
            .Concat(InTurn(faults, main.Where(line => line.Weight == operation)))
            .Concat(Latest(lines.Where(line => line.Weight < operation)).OrderByDescending(static line => line.Weight))
            .Take(linesMax);

        IEnumerable<SummaryLine> InvolvedFirst(IEnumerable<SummaryLine> some) =>
            some.OrderByDescending(line => involved.Contains(line.Machine));
    }

    /// <summary>The latest first, and those that follow each other and say the same as one.</summary>
    private static List<SummaryLine> Latest(IEnumerable<SummaryLine> lines)
    {
        var merged = new List<SummaryLine>();
        foreach (SummaryLine line in lines)
        {
            if (merged.Count > 0 && merged[^1].IsLike(line))
            {
                merged[^1] = merged[^1].With(line);
            }
            else
            {
                merged.Add(line);
            }
        }

        merged.Reverse();
        return merged;
    }

    /// <summary>One of each, then what is left of the longer: many of one kind do not crowd out the other.</summary>
    private static IEnumerable<SummaryLine> InTurn(IEnumerable<SummaryLine> first, IEnumerable<SummaryLine> second)
    {
        using IEnumerator<SummaryLine> one = first.GetEnumerator();
        using IEnumerator<SummaryLine> other = second.GetEnumerator();
        bool hasOne = one.MoveNext();
        bool hasOther = other.MoveNext();
        while (hasOne || hasOther)
        {
            if (hasOne)
            {
                yield return one.Current;
                hasOne = one.MoveNext();
            }

            if (hasOther)
            {
                yield return other.Current;
                hasOther = other.MoveNext();
            }
        }
    }
}
