using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// Determines on behalf of which request a machine has acted. The trace does not record that, so among several open requests the shared
/// numbers decide, and then the causal chain.
/// </summary>
internal sealed class RequestHandlers
{
    private const int CausesMax = 40;
    private const int DepthMax = 6;
    private const int RecentMax = 64;
    private const int BackgroundMax = 8;
    private readonly Traffic _traffic;
    private readonly Dictionary<long, StoryCall> _deliveries = [];
    private readonly Dictionary<string, List<StoryCall>> _received = [];

    /// <summary>Sets the <see cref="StoryItem.Parent"/> of each request.</summary>
    public RequestHandlers(Traffic traffic)
    {
        _traffic = traffic;
        StoryCall[] requests = [.. traffic.Exchanges.Where(static exchange => exchange.ExpectsAnswer)];
        foreach (StoryCall request in requests.Where(static request => request.HasArrived).OrderBy(static request => request.Event))
        {
            _deliveries[request.Request.Delivered] = request;
            _deliveries[request.Answer?.Delivered ?? 0] = request;
            _received.TryAdd(request.Request.To, []);
            _received[request.Request.To].Add(request);
        }

        foreach (List<StoryCall> unit in UnitsOf(requests))
        {
            TraceRecord start = traffic.EventAt(unit[0].Request.Sent);
            StoryCall? parent = Choose(start, Likeliest(OpenAt(start), unit));
            parent = WithNumbersOf(unit[0], start) is { } match && (parent is null || parent.Shape == match.Shape) ? match : parent;
            unit.ForEach(step => (step.Parent, step.Companions) = (parent, unit.Count > 1 ? unit : []));

            // A transaction whose end is not shown would seem to stay open.
            unit[0].Explanations = unit is [_, .., { EndsTransaction: true } end] ? [end] : [];
        }

        foreach (StoryCall step in requests)
        {
            step.Parent?.Steps.Add(step);
        }
    }

    /// <summary>Returns the latest requests that the machine of an event has received before it, the last one first.</summary>
    public IEnumerable<StoryCall> ReceivedBefore(TraceRecord happened)
    {
        List<StoryCall> received = _received.GetValueOrDefault(happened.Machine, []);
        int low = 0;
        for (int high = received.Count; low < high;)
        {
            int middle = (low + high) / 2;
            (low, high) = received[middle].Event < happened.Number ? (middle + 1, high) : (low, middle);
        }

        return Enumerable.Range(1, Math.Min(low, RecentMax)).Select(back => received[low - back]);
    }

    /// <summary>Returns the requests that the machine of an event has received and not yet answered, the last one first.</summary>
    public StoryCall[] OpenAt(TraceRecord happened) => [.. ReceivedBefore(happened).Where(one => one.IsHandledAt(happened.Number))];

    /// <summary>Whether the machine of an event is a server that has not yet received a request.</summary>
    public bool PrecedesFirstRequest(TraceRecord happened) => happened.Number < _received.GetValueOrDefault(happened.Machine)?[0].Event;

    /// <summary>Returns the request on whose behalf an event happened.</summary>
    public StoryCall? HandledAt(TraceRecord happened) => Choose(happened, OpenAt(happened));

    /// <summary>Groups the statements of each transaction. Any other request is alone.</summary>
    public static List<List<StoryCall>> UnitsOf(StoryCall[] requests)
    {
        List<List<StoryCall>> units = [];
        var transactions = new Dictionary<long, List<StoryCall>>();
        foreach (StoryCall request in requests)
        {
            if (request.BeginsTransaction || !transactions.Remove(request.Connection, out List<StoryCall>? unit))
            {
                units.Add(unit = []);
            }

            unit.Add(request);
            if (unit[0].BeginsTransaction && !request.EndsTransaction)
            {
                transactions[request.Connection] = unit;
            }
        }

        return units;
    }

    private static int DepthOf(StoryCall exchange) => exchange.Parent is null ? 0 : 1 + DepthOf(exchange.Parent);

    private static StoryCall[] Likeliest(StoryCall[] open, List<StoryCall> unit)
    {
        if (open.Length < 2)
        {
            return open;
        }

        HashSet<string> numbers = [.. unit.SelectMany(static step => StoryText.NumbersOf(step.Asked))];
        IEnumerable<IGrouping<(bool, int), StoryCall>> groups = open.GroupBy(one =>
            (one.IsHandledAt(unit[^1].Request.Sent), StoryText.NumbersOf(one.Asked).Distinct().Count(numbers.Contains)));
        return [.. groups.MaxBy(static group => group.Key)!];
    }

    private StoryCall? Choose(TraceRecord happened, StoryCall[] candidates)
    {
        StoryCall[] open = Array.FindAll(candidates, static one => DepthOf(one) < DepthMax);
        long next = happened.Cause;
        for (int i = 0; open.Length > 1 && i < CausesMax && next > 0; i++, next = _traffic.EventAt(next).Cause)
        {
            TraceRecord cause = _traffic.EventAt(next);
            StoryCall? known = _deliveries.GetValueOrDefault(next);
            StoryCall? found = known is not null ? Array.Find(open, one => one == known || one == known.Parent)
                : cause.Kind == TraceKind.Connect ? Array.Find(open, one => one.Connection == cause.First)
                : null;
            if (found is not null)
            {
                return found;
            }
        }

        return open.FirstOrDefault();
    }

    /// <summary>Finds a recent request whose numbers a later one repeats, even if it has been answered and left work behind.</summary>
    private StoryCall? WithNumbersOf(StoryCall later, TraceRecord start) => ReceivedBefore(start).Take(BackgroundMax).FirstOrDefault(one =>
        one.IsWrite && DepthOf(one) < DepthMax && one.Request.From != later.Request.To
        && StoryText.NumbersOf(one.Asked).ToArray() is [_, ..] numbers && !numbers.Except(StoryText.NumbersOf(later.Asked)).Any());
}
