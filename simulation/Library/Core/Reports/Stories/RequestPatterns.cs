using static System.FormattableString;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// Finds the patterns of requests that often explain a violation: repeated writes, races, and missing steps. What a program has intended
/// is unknown, so each remark states only an order or an absence of messages.
/// </summary>
internal static class RequestPatterns
{
    private const int NeighborsMax = 16;

    /// <summary>Returns each write whose answer was lost after it had arrived, with the same request that arrived later.</summary>
    public static IEnumerable<(StoryCall First, StoryCall Second)> Repeats(IEnumerable<StoryCall> exchanges)
    {
        var unanswered = new Dictionary<(string, object?), StoryCall>();
        foreach (StoryCall exchange in exchanges.Where(static one => one is { HasArrived: true, ExpectsAnswer: true }))
        {
            // All commits look alike, so only one for the same request or the same writes is a repetition.
            (string, object?) key = (exchange.Text, exchange.IsControl ? exchange.Parent ?? (object)WritesBefore(exchange) : null);
            if (unanswered.TryGetValue(key, out StoryCall? first) && first.End <= exchange.Request.Sent)
            {
                unanswered.Remove(key);
                exchange.Remark = exchange.IsAbridged ? " (looks like the unanswered request)" : " (sent again)";
                yield return (first, exchange);
            }

            if (!exchange.IsAnswered && !exchange.IsRead)
            {
                unanswered[key] = exchange;
            }
        }
    }

    /// <summary>Returns the pairs of successful writes whose senders had read the same data before either of them wrote.</summary>
    public static IEnumerable<(StoryCall First, StoryCall Second)> Races(IEnumerable<StoryCall> exchanges)
    {
        List<(StoryCall[] Reads, StoryCall Write)> updates = [];
        foreach (IGrouping<object, StoryCall> sequence in exchanges.Where(static one => one.ExpectsAnswer)
            .GroupBy(static one => one.Parent ?? (object)one.Connection))
        {
            updates.AddRange(UpdatesOf([.. sequence]));
        }

        updates.Sort(static (one, other) => one.Write.Event.CompareTo(other.Write.Event));
        for (int i = 0; i < updates.Count; i++)
        {
            (StoryCall[] reads, StoryCall write) = updates[i];
            foreach ((StoryCall[] laterReads, StoryCall later) in updates.Skip(i + 1).Take(NeighborsMax))
            {
                if (later.Request.To == write.Request.To && later.Shape == write.Shape && laterReads.Any(stale =>
                    stale.Answer!.Sent < CommitOf(write) && reads.Any(read => IsSame(stale, read))))
                {
                    later.Remark = Invariant($" (follows a read from before the write on conn {write.Connection} took effect)");
                    yield return (write, later);
                }
            }
        }
    }

    /// <summary>Returns the nearest successful requests of the same kind, earlier ones first.</summary>
    public static IEnumerable<StoryCall> ExamplesFor(StoryCall broken, Traffic traffic) => traffic.Exchanges
        .Where(other => other != broken && other.Steps.Count > 0 && !other.HasFailed && other.Shape == broken.Shape
            && !other.Steps.Exists(static step => step is StoryCall { HasFailed: true }))
        .OrderBy(other => other.Event < broken.Event ? broken.Event - other.Event : other.Event).Take(NeighborsMax);

    /// <summary>Names the first step that all examples have, and that the process has not delivered since it received a request.</summary>
    public static string MissingStepOf(StoryCall broken, Traffic traffic)
    {
        // A retry of the broken request may find a part of the work done.
        StoryCall[] examples = [.. ExamplesFor(broken, traffic).Where(other => other.Event < broken.Event || other.Text != broken.Text)];

        // A step may have been attributed to the wrong request, so all messages of the process count.
        IEnumerable<StoryCall> delivered = traffic.Exchanges.Where(one => one.HasArrived && one.Request.From == broken.Request.To
            && one.Request.Sent > broken.Event && one.Request.Sent < broken.ReceiverRestart);
        StoryCall? missing = examples.FirstOrDefault()?.Steps.OfType<StoryCall>().FirstOrDefault(usual =>
            examples.All(example => example.Steps.Exists(step => step.Shape == usual.Shape))
            && !delivered.Any(step => OperationOf(step) == OperationOf(usual)));
        return missing is null ? string.Empty
            : $"; no {StoryText.ShapeOf(missing.Brief)} has reached {missing.Request.To} since, unlike after {examples[0].Brief}";
    }

    /// <summary>Returns the steps of the transactions that a server has rejected. They have changed nothing.</summary>
    public static IEnumerable<StoryItem> RejectedStepsOf(StoryCall request) => request.Steps.OfType<StoryCall>()
        .Where(static step => step.Answer is { IsError: true })
        .SelectMany(error => request.Steps.OfType<StoryCall>().Where(step => step.Connection == error.Connection).ToList() is var all
            && all.FindLastIndex(all.IndexOf(error), static step => step.BeginsTransaction) is >= 0 and var begin
                ? all.Skip(begin).TakeWhile((step, i) => i == 0 || !step.BeginsTransaction).Except([error]) : []);

    // Values that are not numbers give the same step different shapes.
    private static (string, string, string?) OperationOf(StoryCall step) =>
        (step.Request.To, step.Asked.Split(' ')[0], step.Names.ElementAtOrDefault(0));

    private static string WritesBefore(StoryCall commit) =>
        string.Join('\n', commit.Companions.Where(static step => step.IsWrite).Select(static step => step.Asked));

    private static bool IsSame(StoryCall read, StoryCall other) => read.Asked == other.Asked && read.Answer!.Text == other.Answer!.Text;

    private static bool TakesEffect(StoryCall write) => !RequestData.ChangesNothing(write)
        && (write.Companions is not [{ BeginsTransaction: true }, .., var last]
            || (last is { EndsTransaction: true, HasArrived: true, Answer.Text: not ("ROLLBACK" or "nil") }));

    // A write in a transaction becomes visible with the commit.
    private static long CommitOf(StoryCall write) =>
        write.Companions is [.., { EndsTransaction: true } commit] ? commit.Event : write.Event;

    private static List<(StoryCall[] Reads, StoryCall Write)> UpdatesOf(StoryCall[] sequence)
    {
        List<(StoryCall[] Reads, StoryCall Write)> updates = [];
        List<StoryCall> reads = [];
        foreach (StoryCall exchange in sequence)
        {
            if (exchange.Answer is { IsError: true })
            {
                // The server has rejected the attempt, perhaps only at its commit.
                reads.Clear();
                updates.RemoveAll(update => update.Write.Companions.Contains(exchange));
            }
            else if (exchange is { BeginsTransaction: true, IsControl: true })
            {
                reads.Clear();
            }
            else if (exchange is { IsAnswered: true, IsRead: true })
            {
                reads = [.. reads.Where(read => read.Asked != exchange.Asked).TakeLast(NeighborsMax), exchange];
            }
            else if (exchange.HasArrived && reads.Count > 0 && exchange.IsWrite)
            {
                StoryCall[] sources = [.. reads.Where(read => RequestData.SharedName(read, exchange) is not null)];
                updates.AddRange(sources is [] || !TakesEffect(exchange) ? [] : [(sources, exchange)]);
                exchange.Companions = exchange.Companions is [] ? sources : exchange.Companions;
                reads.RemoveAll(sources.Contains);
            }
        }

        return updates;
    }
}
