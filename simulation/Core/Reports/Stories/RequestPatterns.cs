using static System.FormattableString;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Finds the patterns of requests that often explain a violation: repeated writes, races, and missing steps.</summary>
internal static class RequestPatterns
{
    private const int NeighborsMax = 16;

    /// <summary>Returns each write whose answer was lost after it had arrived, with the same request that arrived later.</summary>
    public static IEnumerable<(Exchange First, Exchange Second)> Repeats(IEnumerable<Exchange> exchanges)
    {
        var unanswered = new Dictionary<(string, Exchange?), Exchange>();
        foreach (Exchange exchange in exchanges.Where(static one => one is { HasArrived: true, ExpectsAnswer: true }))
        {
            // All commits look alike, so only one for the same request is a repetition.
            (string, Exchange?) key = (exchange.Text, exchange.IsControl ? exchange.Parent : null);
            if (unanswered.TryGetValue(key, out Exchange? first) && first.End <= exchange.Request.Sent)
            {
                unanswered.Remove(key);
                exchange.Remark = " (sent again)";
                yield return (first, exchange);
            }

            if (!exchange.IsAnswered && !exchange.IsRead)
            {
                unanswered[key] = exchange;
            }
        }
    }

    /// <summary>Returns the pairs of successful writes whose senders had read the same data before either of them wrote.</summary>
    public static IEnumerable<(Exchange First, Exchange Second)> Races(IEnumerable<Exchange> exchanges)
    {
        List<(Exchange[] Reads, Exchange Write)> updates = [];
        foreach (IGrouping<object, Exchange> sequence in exchanges.Where(static one => one.ExpectsAnswer)
            .GroupBy(static one => one.Parent ?? (object)one.Connection))
        {
            updates.AddRange(UpdatesOf([.. sequence]));
        }

        updates.Sort(static (one, other) => one.Write.Event.CompareTo(other.Write.Event));
        for (int i = 0; i < updates.Count; i++)
        {
            (Exchange[] reads, Exchange write) = updates[i];
            foreach ((Exchange[] laterReads, Exchange later) in updates.Skip(i + 1).Take(NeighborsMax))
            {
                if (later.Request.To == write.Request.To && later.Shape == write.Shape
                    && laterReads.Any(stale => stale.Event < CommitOf(write) && IsLike(stale, reads[0])))
                {
                    later.Remark = Invariant($" (based on a read from before the write on conn {write.Connection} took effect)");
                    yield return (write, later);
                }
            }
        }
    }

    /// <summary>Returns the nearest successful request of the same kind, preferably an earlier one.</summary>
    public static Exchange? ExampleFor(Exchange broken, Traffic traffic) => traffic.Exchanges
        .Where(other => other.Steps.Count > 0 && !other.HasFailed && other.Shape == broken.Shape
            && !other.Steps.Exists(static step => step is Exchange { HasFailed: true }))
        .MinBy(other => other.Event < broken.Event ? broken.Event - other.Event : other.Event);

    /// <summary>Names the first step that the receiver usually takes for such a request, and that has not arrived.</summary>
    public static string MissingStepOf(Exchange broken, Traffic traffic) =>
        ExampleFor(broken, traffic)?.Steps.OfType<Exchange>().FirstOrDefault(usual =>
            !broken.Steps.Exists(step => step is Exchange { HasArrived: true } && step.Shape == usual.Shape)) is { } missing
            ? $", before its usual {StoryText.ShapeOf(missing.Brief)} reaches {missing.Request.To}"
            : string.Empty;

    /// <summary>Returns the steps of the transactions that a server has rejected. They have changed nothing.</summary>
    public static IEnumerable<StoryItem> RejectedStepsOf(Exchange request) => request.Steps.OfType<Exchange>()
        .Where(static step => step.Answer is { IsError: true })
        .SelectMany(error => request.Steps.OfType<Exchange>().Where(step => step.Connection == error.Connection).ToList() is var all
            && all.FindLastIndex(all.IndexOf(error), static step => step.BeginsTransaction) is >= 0 and var begin
                ? all.Skip(begin).TakeWhile((step, i) => i == 0 || !step.BeginsTransaction).Except([error]) : []);

    private static bool IsLike(Exchange read, Exchange other) =>
        read.Shape == other.Shape && read.Answer!.Text == other.Answer!.Text;

    // A write in a transaction becomes visible with the commit.
    private static long CommitOf(Exchange write) =>
        write.Companions is [.., { EndsTransaction: true } commit] ? commit.Event : write.Event;

    private static List<(Exchange[] Reads, Exchange Write)> UpdatesOf(Exchange[] sequence)
    {
        List<(Exchange[] Reads, Exchange Write)> updates = [];
        List<Exchange> reads = [];
        foreach (Exchange exchange in sequence)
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
                reads.Add(exchange);
            }
            else if (exchange.HasArrived && reads.Count > 0 && exchange.IsWrite)
            {
                Exchange[] sources = [.. reads.Where(read => read.Request.To == exchange.Request.To).TakeLast(NeighborsMax)];
                exchange.Companions = exchange.Companions is [] ? sources : exchange.Companions;
                updates.AddRange(sources is [] ? [] : [(sources, exchange)]);
                reads.Clear();
            }
        }

        return updates;
    }
}
