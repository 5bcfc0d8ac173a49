using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// Scores items by their links to the violation. A request and the steps that handle it are scored together, and a fault gains from the
/// requests that it affected. Each further item of the same shape counts less, so that one kind cannot fill the story.
/// </summary>
internal sealed class StoryScores(IReadOnlyList<StoryItem> items, Traffic traffic, Violation? violation)
{
    private const double RepetitionFactor = 0.6;
    private const double CauseFactor = 0.65;
    private const int CausesMax = 6;

    /// <param name="last">The event of the violation, or else the last event.</param>
    public void Assign(TraceRecord last)
    {
        StoryItem[] roots = [.. items.Where(static item => item.Parent is null)];
        foreach (StoryItem root in roots)
        {
            root.Score = root is Exchange exchange ? ScoreOf(exchange) : root.Weight + (StoryWeights.Mention * root.Mention);
            root.Score *= 0.85 + (0.15 * root.Event / last.Number);
        }

        foreach (Exchange affected in items.Where(static item => item.Weight >= StoryWeights.Severe).SelectMany(static item => item.Affected))
        {
            affected.Root.Score += StoryWeights.Notable;
        }

        (Exchange First, Exchange Second)[] pairs = [.. RequestPatterns.Repeats(traffic.Exchanges), .. RequestPatterns.Races(traffic.Exchanges)];
        foreach (StoryItem root in pairs.SelectMany(static pair => new[] { pair.First.Root, pair.Second.Root }).Distinct())
        {
            root.Score += StoryWeights.Pattern;
        }

        Dampen(roots.OfType<Exchange>());
        KeepTogether(pairs);
        AddContext([.. roots.OfType<Exchange>()]);
        foreach (StoryItem step in items.Where(static item => item.Parent is not null))
        {
            bool isNotable = step.Mention > 0.5 || step is Exchange { HasFailed: true } or Exchange { IsWrite: true };
            step.Score = step.Root.Score * (isNotable ? 0.95 : 0.8);
        }

        AddCauses(last);
        foreach (StoryItem fault in roots.Where(static item => item.Affected.Count > 0))
        {
            fault.Score += fault.Affected.Max(static affected => affected.Score * (affected.HasFailed ? 0.9 : 0.4));
        }

        Dampen(roots.Where(static item => item is not Exchange));
    }

    private static void Dampen(IEnumerable<StoryItem> some)
    {
        foreach (IGrouping<string, StoryItem> similar in some.GroupBy(static item => item.Shape))
        {
            double factor = 1;
            foreach (StoryItem item in similar.OrderByDescending(static item => item.Score).ToArray())
            {
                item.Score *= factor;
                factor *= item.Source.Kind is TraceKind.Client or TraceKind.Role ? 0.85 : RepetitionFactor;
            }
        }
    }

    // One half of a pair explains nothing, so the best pair shares its score.
    private static void KeepTogether((Exchange First, Exchange Second)[] pairs)
    {
        foreach ((Exchange first, Exchange second) in pairs.OrderByDescending(static pair => pair.First.Root.Score + pair.Second.Root.Score).Take(1))
        {
            first.Root.Score = second.Root.Score = Math.Max(first.Root.Score, second.Root.Score);
        }
    }

    private double ScoreOf(Exchange root)
    {
        StoryItem[] all = [root, .. root.Descendants];
        double score = root.Weight + (StoryWeights.Mention * all.Max(static item => item.Mention));
        bool isAwaited = violation?.Class == ViolationClass.Liveness && root is { ExpectsAnswer: true, End: long.MaxValue };
        bool hasFailed = all.Any(static item => item is Exchange { HasFailed: true, ExpectsAnswer: true });
        return score + (isAwaited ? StoryWeights.Pattern : 0) + (hasFailed ? StoryWeights.Detail : 0);
    }

    /// <summary>Raises the requests that explain the best one: a successful one if it was interrupted, and concurrent ones.</summary>
    private void AddContext(Exchange[] roots)
    {
        if (roots.MaxBy(static root => root.Score) is not { ExpectsAnswer: true } best)
        {
            return;
        }

        if (best is { HasArrived: true, Answer: null } && RequestPatterns.ExampleFor(best, traffic) is { } example)
        {
            example.Score = Math.Max(example.Score, 0.6 * best.Score);
        }

        foreach (Exchange other in roots.Where(other => other.Request.To == best.Request.To && other.Shape != best.Shape
            && other.Steps.Count > 0 && best.IsAnswered && other.Overlaps(best)).Take(2))
        {
            other.Score = Math.Max(other.Score, 0.7 * best.Score);
        }
    }

    /// <summary>Raises the last items of the violation's causal chain, such as the answer that a failed check has examined.</summary>
    private void AddCauses(TraceRecord last)
    {
        ILookup<long, StoryItem> byEvent = items.Where(static item => item.Parent is null)
            .ToLookup(static item => item is Exchange { IsAnswered: true } exchange ? exchange.End : item.Event);
        ILookup<long, StoryItem> byConnection = items.Where(static item => item is not Exchange && item.Connection > 0)
            .ToLookup(static item => item.Connection);
        var causes = new List<StoryItem>();
        for (long next = last.Number; next > 0 && causes.Count < CausesMax; next = traffic.EventAt(next).Cause)
        {
            TraceRecord cause = traffic.EventAt(next);
            causes.AddRange(byEvent[next].Concat(cause.Kind is TraceKind.Reset or TraceKind.ConnectFailed ? byConnection[cause.First] : [])
                .Except(causes).ToArray());
        }

        double bonus = StoryWeights.Cause;
        foreach (StoryItem cause in causes)
        {
            cause.Score = Math.Max(cause.Score, cause.Weight + bonus + cause.Mention);
            bonus *= CauseFactor;
        }
    }
}
