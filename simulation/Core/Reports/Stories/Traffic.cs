using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Pairs requests with their answers, and determines which request a machine was handling at an event.</summary>
internal sealed class Traffic
{
    private const int CausesMax = 40;
    private const int DepthMax = 6;
    private const int RecentMax = 64;
    private readonly IReadOnlyList<TraceRecord> _events;
    private readonly Dictionary<long, (string Client, string Server)> _ends = [];
    private readonly Dictionary<(long Connection, string Machine), long> _closes = [];
    private readonly Dictionary<long, Exchange> _deliveries = [];
    private readonly Dictionary<string, List<Exchange>> _received = [];
    private readonly ILookup<long, Exchange> _byConnection;

    /// <param name="events">The events up to the violation.</param>
    /// <param name="messages">The messages of the whole run.</param>
    public Traffic(IReadOnlyList<TraceRecord> events, IReadOnlyList<TraceMessage> messages)
    {
        _events = events;
        ReadConnections();
        Exchanges = Pair(messages);
        _byConnection = Exchanges.ToLookup(static exchange => exchange.Connection);
        foreach (Exchange exchange in Exchanges.Where(static exchange => exchange.HasArrived).OrderBy(static exchange => exchange.Event))
        {
            _deliveries[exchange.Request.Delivered] = exchange;
            _deliveries[exchange.Answer?.Delivered ?? 0] = exchange;
            if (exchange.ExpectsAnswer)
            {
                _received.TryAdd(exchange.Request.To, []);
                _received[exchange.Request.To].Add(exchange);
            }
        }

        foreach (Exchange exchange in Exchanges.Where(static exchange => exchange.ExpectsAnswer))
        {
            exchange.Parent = HandledAt(EventAt(exchange.Request.Sent));
            exchange.Parent?.Steps.Add(exchange);
        }
    }

    /// <summary>In the order in which the requests were sent, without routine ones.</summary>
    public IReadOnlyList<Exchange> Exchanges { get; }

    public TraceRecord EventAt(long number) => _events[(int)number - 1];

    public IEnumerable<Exchange> On(long connection) => _byConnection[connection];

    /// <summary>Returns the machine at the other end of a connection.</summary>
    public string PeerOf(long connection, string machine) =>
        !_ends.TryGetValue(connection, out (string Client, string Server) ends) ? "its peer"
        : ends.Client == machine ? ends.Server : ends.Client;

    /// <summary>Returns the requests that the machine of an event has received before it, the latest first.</summary>
    public IEnumerable<Exchange> ReceivedBefore(TraceRecord happened)
    {
        List<Exchange> received = _received.GetValueOrDefault(happened.Machine, []);
        int low = 0;
        for (int high = received.Count; low < high;)
        {
            int middle = (low + high) / 2;
            (low, high) = received[middle].Event < happened.Number ? (middle + 1, high) : (low, middle);
        }

        return Enumerable.Range(1, Math.Min(low, RecentMax)).Select(back => received[low - back]);
    }

    /// <summary>Returns the request on whose behalf an event happened. Among several open ones, the causal chain decides.</summary>
    public Exchange? HandledAt(TraceRecord happened)
    {
        Exchange[] open = [.. ReceivedBefore(happened).Where(one => one.IsHandledAt(happened.Number) && DepthOf(one) < DepthMax)];
        long next = happened.Cause;
        for (int i = 0; open.Length > 1 && i < CausesMax && next > 0; i++, next = EventAt(next).Cause)
        {
            TraceRecord cause = EventAt(next);
            Exchange? found = _deliveries.GetValueOrDefault(next) is { } known ? open.FirstOrDefault(one => one == known || one == known.Parent)
                : cause.Kind == TraceKind.Connect ? open.FirstOrDefault(one => one.Connection == cause.First)
                : null;
            if (found is not null)
            {
                return found;
            }
        }

        return open.FirstOrDefault();
    }

    private static int DepthOf(Exchange exchange) => exchange.Parent is null ? 0 : 1 + DepthOf(exchange.Parent);

    private static string VerbOf(TraceMessage message) => $"{message.Protocol} {message.Text.Split(' ', 2)[0]}";

    private void ReadConnections()
    {
        foreach (TraceRecord happened in _events)
        {
            if (happened.Kind == TraceKind.Connect)
            {
                _ends[happened.First] = (happened.Machine, happened.Text?.Split(':')[0] ?? "its peer");
            }
            else if (happened.Kind == TraceKind.Deliver && _ends.TryGetValue(happened.First, out (string Client, string Server) ends)
                && ends.Client != happened.Machine)
            {
                _ends[happened.First] = (ends.Client, happened.Machine);
            }
            else if (happened is { Kind: TraceKind.Reset } or { Kind: TraceKind.Close, Second: not 1 })
            {
                _closes.TryAdd((happened.First, happened.Machine), happened.Number);
            }
        }
    }

    private List<Exchange> Pair(IReadOnlyList<TraceMessage> messages)
    {
        var exchanges = new List<Exchange>();
        var byPosition = new Dictionary<int, Exchange>();
        var answered = new HashSet<string>(StringComparer.Ordinal);
        for (int i = 0; i < messages.Count && messages[i].Sent <= _events.Count; i++)
        {
            TraceMessage message = messages[i].Delivered > _events.Count ? messages[i] with { Delivered = 0 } : messages[i];
            if (byPosition.TryGetValue(message.Request, out Exchange? asked))
            {
                asked.Answer = asked.Answer is null or { IsRoutine: true } || message.IsError ? message : asked.Answer;
                answered.Add(VerbOf(asked.Request));
            }
            else if (!message.IsRoutine)
            {
                TraceRecord source = EventAt(message.Delivered > 0 ? message.Delivered : message.Sent);
                exchanges.Add(byPosition[i] = new Exchange(source, message) { Connection = message.Connection });
            }
        }

        foreach (Exchange exchange in exchanges)
        {
            TraceMessage request = exchange.Request;
            exchange.ExpectsAnswer = !request.IsAnswer
                && (request.Protocol is "HTTP" or "HTTP/2" or "gRPC" or "PostgreSQL" or "Redis" || answered.Contains(VerbOf(request)));
            exchange.End = exchange.IsAnswered ? exchange.Answer!.Delivered
                : exchange is { ExpectsAnswer: false, HasArrived: true } ? request.Delivered
                : _closes.GetValueOrDefault((request.Connection, request.From), long.MaxValue);
        }

        return exchanges;
    }
}
