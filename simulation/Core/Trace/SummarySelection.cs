namespace SimGraph.Simulation.Trace;

/// <summary>Selects the most informative lines of a summary.</summary>
internal static class SummarySelection
{
    /// <summary>One line in this many is reserved for power losses that lost a write.</summary>
    private const int LossShare = 4;

    /// <param name="lines">All lines, in order.</param>
    /// <param name="involved">The machines in the causal chain of the violation.</param>
    /// <param name="linesMax">The maximum number of lines.</param>
    public static IEnumerable<SummaryLine> Choose(IReadOnlyList<SummaryLine> lines, HashSet<string> involved, int linesMax)
    {
        // Programs log a lot, so their logs count as operations only if there are no other operations.
        SummaryWeight operation = lines.Any(static line => line.Weight == SummaryWeight.Operation)
            ? SummaryWeight.Operation
            : SummaryWeight.Log;

        // Operations before and after a fault are not merged, because their order matters to the reader.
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

    /// <summary>Merges consecutive similar lines, and returns the latest first.</summary>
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

    /// <summary>Interleaves two sequences, so that a long one does not crowd out the other.</summary>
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
