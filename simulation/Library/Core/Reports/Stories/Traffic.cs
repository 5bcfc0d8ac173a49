using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>The requests of a run, paired with their answers.</summary>
internal sealed class Traffic
{
    private readonly IReadOnlyList<TraceRecord> _events;
    private readonly Dictionary<long, (string Client, string Server)> _ends = [];
    private readonly Dictionary<(long Connection, string Machine), long> _closes = [];
    private readonly ILookup<long, StoryCall> _byConnection;

    /// <param name="events">The events up to the violation.</param>
    /// <param name="messages">The messages of the whole run.</param>
    public Traffic(IReadOnlyList<TraceRecord> events, IReadOnlyList<TraceMessage> messages)
    {
        _events = events;
        ReadConnections();
        Exchanges = Pair(messages);
        _byConnection = Exchanges.ToLookup(static exchange => exchange.Connection);
        Handlers = new RequestHandlers(this);
    }

    /// <summary>In the order in which the requests were sent, without routine ones.</summary>
    public IReadOnlyList<StoryCall> Exchanges { get; }

    public RequestHandlers Handlers { get; }

    public TraceRecord EventAt(long number) => _events[(int)number - 1];

    public IEnumerable<StoryCall> On(long connection) => _byConnection[connection];

    /// <summary>Returns the time of an event, or that of the end for <see cref="long.MaxValue"/>.</summary>
    public TimeSpan TimeOf(long number) => EventAt(Math.Min(number, _events.Count)).At;

    /// <summary>Returns the event at which a machine closes a connection or learns of a reset, or <see cref="long.MaxValue"/>.</summary>
    public long CloseOf(long connection, string machine) => _closes.GetValueOrDefault((connection, machine), long.MaxValue);

    /// <summary>Returns the machine at the other end of a connection.</summary>
    public string PeerOf(long connection, string machine) =>
        !_ends.TryGetValue(connection, out (string Client, string Server) ends) ? "its peer"
        : ends.Client == machine ? ends.Server : ends.Client;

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

    private List<StoryCall> Pair(IReadOnlyList<TraceMessage> messages)
    {
        var exchanges = new List<StoryCall>();
        var byPosition = new Dictionary<int, StoryCall>();
        var answered = new HashSet<string>(StringComparer.Ordinal);
        for (int i = 0; i < messages.Count && messages[i].Sent <= _events.Count; i++)
        {
            TraceMessage message = messages[i].Delivered > _events.Count ? messages[i] with { Delivered = 0 } : messages[i];
            if (byPosition.TryGetValue(message.Request, out StoryCall? asked))
            {
                asked.Answer = asked.Answer is null or { IsRoutine: true } || message.IsError ? message : asked.Answer;
                answered.Add(VerbOf(asked.Request));
            }
            else if (!message.IsRoutine)
            {
                TraceRecord source = EventAt(message.Delivered > 0 ? message.Delivered : message.Sent);
                exchanges.Add(byPosition[i] = new StoryCall(source, message) { Connection = message.Connection, Position = i });
            }
        }

        ILookup<string, long> boots = _events.Where(static happened => happened is { Kind: TraceKind.Boot, First: > 1 })
            .ToLookup(static boot => boot.Machine, static boot => boot.Number);
        foreach (StoryCall exchange in exchanges)
        {
            TraceMessage request = exchange.Request;
            exchange.ExpectsAnswer = request.ExpectsAnswer || (!request.IsAnswer && answered.Contains(VerbOf(request)));
            exchange.End = exchange.IsAnswered ? exchange.Answer!.Delivered
                : exchange is { ExpectsAnswer: false, HasArrived: true } ? request.Delivered
                : CloseOf(request.Connection, request.From);
            exchange.ReceiverRestart = boots[request.To].FirstOrDefault(boot => boot > request.Delivered, long.MaxValue);
        }

        return exchanges;
    }
}
