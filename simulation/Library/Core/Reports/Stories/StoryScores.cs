using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// Scores items by their links to the violation. A request and the steps that handle it are scored together, and a fault gains from the
/// requests that it affected. Each further item of the same shape counts less, so that one kind cannot fill the story.
/// </summary>
internal sealed class StoryScores(IReadOnlyList<StoryItem> items, Traffic traffic, bool isHang)
{
    private const double RepetitionFactor = 0.6;
    private const double CauseFactor = 0.65;
    private const int CausesMax = 6;
    private const int PeersMax = 3;

    /// <param name="last">The event of the violation, or else the last event.</param>
    public void Assign(TraceRecord last)
    {
        StoryItem[] roots = [.. items.Where(static item => item.Parent is null)];
        foreach (StoryItem root in roots)
        {
            root.Score = root is StoryCall exchange ? ScoreOf(exchange) : root.Weight + (StoryWeights.Mention * root.Mention);
            root.Score *= 0.85 + (0.15 * root.Event / last.Number);
        }

        (StoryCall First, StoryCall Second)[] repeats = [.. RequestPatterns.Repeats(traffic.Exchanges)];
        (StoryCall First, StoryCall Second)[] races = [.. RequestPatterns.Races(traffic.Exchanges)];
        Raise(roots.SelectMany(static item => item.Weight >= StoryWeights.Severe ? item.Affected : []), StoryWeights.Notable);
        Raise(repeats.SelectMany(static pair => new[] { pair.First, pair.Second }), StoryWeights.Notable);
        Raise(races.SelectMany(static pair => new[] { pair.First, pair.Second }), StoryWeights.Pattern);
        Dampen(roots.OfType<StoryCall>());
        KeepTogether([.. repeats, .. races]);
        AddContext([.. roots.OfType<StoryCall>()]);
        AddCompanions(roots.OfType<StoryCall>());
        foreach (StoryCall root in roots.OfType<StoryCall>())
        {
            ScoreSteps(root);
        }

        AddCauses(last);
        foreach (StoryItem fault in roots.Where(static item => item.Affected.Count > 0))
        {
            bool endsProcess = fault.Source.Kind is TraceKind.Crash or TraceKind.PowerLoss or TraceKind.StopRequested;
            fault.Score = fault.Affected.Max(affected => endsProcess || affected is { HasFailed: true, IsAnswered: false }
                ? Math.Max(affected.Score * 1.03, fault.Score + (0.6 * affected.Score))
                : fault.Score + (0.2 * affected.Score));
        }

        Dampen(roots.Where(static item => item is not StoryCall));
        AddElections(roots);
        if (!isHang && last is { Kind: TraceKind.Violation, Cause: > 0 } && traffic.EventAt(last.Cause).Machine is var failing)
        {
            AddLastMessages([.. roots.OfType<StoryCall>().Where(static one => one is { ExpectsAnswer: false, IsOpaque: false })], failing);
            AddLastPromises([.. roots.Where(item => item.Source.Machine == failing)]);
        }
    }

    /// <summary>Raises the last crash of the failing machine, and what that machine had acknowledged before it.</summary>
    private static void AddLastPromises(StoryItem[] own)
    {
        StoryItem? crash = own.LastOrDefault(static item => item.Source.Kind is TraceKind.Crash or TraceKind.PowerLoss);
        StoryItem[] promises = [.. own.Where(item => item.Source.Kind == TraceKind.Client && item.Event < crash?.Event).TakeLast(2)];
        foreach (StoryItem item in promises is [] ? [] : promises.Append(crash!))
        {
            item.Score = Math.Max(item.Score, StoryWeights.Mention);
        }
    }

    /// <summary>
    /// Raises what the failing machine has last received from its peers, because it has acted on that. A message that is still in transit
    /// has caused nothing, even if it is in the causal chain.
    /// </summary>
    private static void AddLastMessages(StoryCall[] messages, string machine)
    {
        foreach (StoryCall message in messages.Where(one => one.HasArrived && one.Request.To == machine).Reverse()
            .DistinctBy(static one => one.Request.From).Take(PeersMax))
        {
            message.Score = Math.Max(message.Score, StoryWeights.Mention);
        }

        foreach (StoryCall message in messages.Where(static one => one is { HasArrived: false, End: long.MaxValue }))
        {
            message.Score = 0;
        }
    }

    /// <summary>Raises the last two elections, the fault that ended the earlier leadership, and the vote that began the later.</summary>
    private static void AddElections(StoryItem[] roots)
    {
        StoryItem[] elections = [.. roots.Where(static item => item.Source is { Kind: TraceKind.Role, First: 1 }).TakeLast(2)];
        StoryItem? fault = elections is not [var former, var latest] ? null : roots
            .Where(item => item is { IsFault: true, Weight: >= StoryWeights.Fault } && former.Event < item.Event
                && item.Event < latest.Event && item.Text.Split(' ').Contains(former.Source.Machine))
            .MaxBy(static item => item.Event);
        foreach (StoryItem item in elections.Append(fault).OfType<StoryItem>())
        {
            item.Score = Math.Max(item.Score, StoryWeights.Severe);
        }

        // The last message to the winner is the deciding vote, and answers the winner's last message to that voter.
        StoryCall? vote = elections is [.., var won] ? LastBefore(won, message => message.To == won.Source.Machine) : null;
        StoryCall? request = vote is null ? null
            : LastBefore(vote, message => (message.From, message.To) == (vote.Request.To, vote.Request.From));
        foreach (StoryCall exchange in new[] { vote, request }.OfType<StoryCall>())
        {
            exchange.Score = Math.Max(exchange.Score, StoryWeights.Mention);
        }

        StoryCall? LastBefore(StoryItem item, Func<TraceMessage, bool> fits) => roots.OfType<StoryCall>().LastOrDefault(exchange =>
            exchange is { HasArrived: true, ExpectsAnswer: false } && exchange.Event < item.Event && fits(exchange.Request));
    }

    private static void Raise(IEnumerable<StoryCall> requests, double bonus)
    {
        foreach (StoryItem root in requests.Select(static request => request.Root).Distinct())
        {
            root.Score += bonus;
        }
    }

    // If not all steps fit, a reader needs the first read, the writes and the limits of a transaction.
    private static void ScoreSteps(StoryCall request)
    {
        HashSet<StoryItem> rejected = [.. RequestPatterns.RejectedStepsOf(request)];
        StoryItem? firstRead = request.Steps.Find(step => step is StoryCall { IsRead: true } && !rejected.Contains(step));
        foreach (StoryItem step in request.Steps)
        {
            step.Score = request.Score * step switch
            {
                _ when rejected.Contains(step) => 0.3,
                StoryCall { Answer.IsError: true } => 0.85,
                StoryCall { Remark.Length: > 0 } or StoryCall { HasFailed: true } => 0.98,
                StoryCall { IsControl: true } control => control.BeginsTransaction || control.EndsTransaction ? 0.93 : 0,
                StoryCall { IsRead: true } => step == firstRead ? 0.97 : 0.88,
                StoryCall when request.Steps[0] is StoryCall first && first.Request.To != step.Source.Machine => 0.9,
                StoryCall => 0.95,
                _ when request.Request.IsSql => 0.3,
                _ => request.Parent is null ? 0.95 : 0.5,
            };
            if (step is StoryCall inner)
            {
                ScoreSteps(inner);
            }
        }
    }

    private static void Dampen(IEnumerable<StoryItem> some)
    {
        foreach (IGrouping<string, StoryItem> similar in some.GroupBy(KindOf))
        {
            double factor = 1;
            foreach (StoryItem item in similar.OrderByDescending(static item => item.Score).ToArray())
            {
                item.Score *= factor;
                factor *= item.Source.Kind is TraceKind.Client or TraceKind.Role ? 0.85 : RepetitionFactor;
            }
        }
    }

    // The same request is news if it gets another error, and so is the same message from another sender.
    private static string KindOf(StoryItem item) => item switch
    {
        StoryCall { Answer: { IsError: true } error } => $"{item.Shape} {StoryText.ShapeOf(error.Text)}",
        StoryCall { ExpectsAnswer: false, HasArrived: true } message => $"{item.Shape} {message.Request.From}",
        _ => item.Shape,
    };

    // A program that uses a database directly has no outer request that would hold its transaction together.
    private static void AddCompanions(IEnumerable<StoryCall> roots)
    {
        foreach (StoryCall best in roots.OrderByDescending(static root => root.Score).Take(2)
            .Where(static root => root.Steps is []).ToArray())
        {
            foreach (StoryCall other in best.Companions.Where(static one => !one.IsControl || one.BeginsTransaction || one.EndsTransaction))
            {
                other.Score = Math.Max(other.Score, 0.9 * best.Score);
            }
        }
    }

    // One half of a pair explains nothing, so the best pair shares its score.
    private static void KeepTogether((StoryCall First, StoryCall Second)[] pairs)
    {
        if (pairs.Length > 0 && pairs.MaxBy(static pair => Math.Max(pair.First.Root.Score, pair.Second.Root.Score)) is var (first, second))
        {
            first.Root.Score = second.Root.Score = Math.Max(first.Root.Score, second.Root.Score);
        }
    }

    private double ScoreOf(StoryCall root)
    {
        // A message that is still in transit has caused nothing.
        if (!isHang && root is { HasArrived: false, End: long.MaxValue })
        {
            return 0;
        }

        StoryItem[] all = [root, .. root.Descendants];
        double score = (root.IsOpaque ? 0 : root.Weight) + (StoryWeights.Mention * all.Max(static item => item.Mention));
        bool isAwaited = isHang && root is { ExpectsAnswer: true, End: long.MaxValue };
        bool hasFailed = all.Any(static item => item is StoryCall { ExpectsAnswer: true, IsAnswered: false })
            || root.Answer is { IsError: true };
        return score + (isAwaited ? StoryWeights.Pattern : 0) + (hasFailed ? StoryWeights.Detail : 0);
    }

    /// <summary>Raises the requests that explain the best one: a successful one if it was interrupted, and concurrent ones.</summary>
    private void AddContext(StoryCall[] roots)
    {
        if (roots.MaxBy(static root => root.Score) is not { ExpectsAnswer: true } best)
        {
            return;
        }

        if (best.HasArrived && RequestPatterns.MissingStepOf(best, traffic).Length > 0
            && RequestPatterns.ExamplesFor(best, traffic).FirstOrDefault() is { } example)
        {
            example.Score = Math.Max(example.Score, 0.6 * best.Score);
        }

        foreach (StoryCall other in roots.Where(other => other.Request.To == best.Request.To && other.Shape != best.Shape
            && other.Steps.Count > 0 && best.IsAnswered && other.Overlaps(best)).Take(2))
        {
            other.Score = Math.Max(other.Score, 0.7 * best.Score);
        }
    }

    /// <summary>Raises the last items of the violation's causal chain, such as the answer that a failed check has examined.</summary>
    private void AddCauses(TraceRecord last)
    {
        ILookup<long, StoryItem> byEvent = items.Where(static item => item.Parent is null && item is not StoryCall { IsOpaque: true })
            .Where(static item => item.Source.Kind is not (TraceKind.StopRequested or TraceKind.Phase))
            .ToLookup(static item => item is StoryCall { IsAnswered: true } exchange ? exchange.End : item.Event);
        ILookup<long, StoryItem> byConnection = items.Where(static item => item is not StoryCall && item.Connection > 0)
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
            // Each request of a sequential client is in the chain, whether it matters or not.
            bool isOrdinary = cause != causes[0] && cause is StoryCall { IsWrite: true, HasFailed: false };
            cause.Score = Math.Max(cause.Score, cause.Weight + (isOrdinary ? bonus / 2 : bonus) + cause.Mention);
            bonus *= CauseFactor;
        }
    }
}
