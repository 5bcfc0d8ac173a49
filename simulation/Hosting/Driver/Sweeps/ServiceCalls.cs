// The run knows only the turns of a connection and their bytes. This process decodes them, and then describes each call in terms that the
// run can check cheaply: the nth turn between two machines that contains a text.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Linux.Faults;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Driver.Sweeps;

/// <summary>Collects the events of one run, and lists the calls between its machines while faults are allowed.</summary>
internal sealed partial class ServiceCalls
{
    private const int EventsMax = 100_000;
    private const long BytesMax = 64 << 20;
    private const int CallsMax = 2_000;
    private const int MarkerLengthMin = 3;
    private const int MarkerLengthMax = 80;

    private readonly List<TraceRecord> _events = [];
    private readonly List<Turn> _turns = [];
    private readonly Dictionary<long, Turn> _unanswered = [];
    private readonly Dictionary<long, Turn> _turnOfSend = [];
    private bool _hasFaults;
    private long _bytes;

    public static IReadOnlyList<ServiceCall> In(IEnumerable<TraceRecord> events, HostedPlan plan, IReadOnlyList<IProtocol> protocols)
    {
        var calls = new ServiceCalls();
        foreach (TraceRecord happened in events)
        {
            calls.Observe(happened);
        }

        return calls.ToList(plan, protocols);
    }

    public void Observe(TraceRecord happened)
    {
        _hasFaults = FaultWindow.Read(happened) ?? _hasFaults;
        if (!MessageReader.Needs(happened) || _events.Count == EventsMax || (_bytes += happened.Payload?.Length ?? 0) > BytesMax)
        {
            return;
        }

        _events.Add(happened);
        if (happened is { Kind: TraceKind.Send, Payload: not null })
        {
            AddSend(happened);
        }
    }

    /// <summary>Returns the first calls in their order, without handshakes and heartbeats.</summary>
    public IReadOnlyList<ServiceCall> ToList(HostedPlan plan, IReadOnlyList<IProtocol> protocols)
    {
        Dictionary<string, string> services = plan.System.Services
            .SelectMany(SystemPlan.MachinesOf, static (service, machine) => (machine, service.Name)).ToDictionary();
        IReadOnlyList<TraceMessage> messages = MessageReader.Read(_events, protocols);
        Dictionary<long, TraceMessage> requests = messages.Where(message => _turnOfSend.ContainsKey(message.Sent))
            .DistinctBy(static message => message.Connection).ToDictionary(static message => message.Connection);
        ILookup<(string, string?), Turn> links =
            _turns.ToLookup(turn => (turn.Send.Machine, requests.GetValueOrDefault(turn.Send.First)?.To));
        IEnumerable<IGrouping<Turn, TraceMessage>> turns = messages
            .Where(message => !message.IsRoutine && message.From != message.To && services.ContainsKey(message.From)
                && services.ContainsKey(message.To) && _turnOfSend.GetValueOrDefault(message.Sent) is { HasFaults: true })
            .GroupBy(message => _turnOfSend[message.Sent]).Take(CallsMax);
        List<ServiceCall> calls = [];
        Dictionary<long, string> previous = [];
        foreach (IGrouping<Turn, TraceMessage> turn in turns)
        {
            // A driver sends BEGIN together with the next statement. A single word, such as COMMIT, depends on what it follows.
            TraceMessage last = turn.Last();
            string shape = Value.Replace(last.Text, "?");
            string context = shape.Contains(' ', StringComparison.Ordinal) ? string.Empty : previous.GetValueOrDefault(last.Connection, "");
            previous[last.Connection] = shape;
            var call = new ServiceCall(last.From, last.To, last.Text, $"{services[last.From]} {services[last.To]} {shape} {context}");
            calls.Add(Locate(call, turn.Key, links[(last.From, last.To)]));
        }

        return calls;
    }

    private static ServiceCall Locate(ServiceCall call, Turn turn, IEnumerable<Turn> link)
    {
        int Earlier(string? text) => link.TakeWhile(other => other != turn).Count(other => other.HasFaults && other.Contains(text));

        string? marker = MarkersIn(call.Text, turn).MinBy(Earlier);
        return call with
        {
            Step = turn.Send.Step,
            Marker = marker,
            EarlierRequests = Earlier(marker),
            EarlierAnswers = turn.Answer is null ? null : link.Count(other => other.Answer < turn.Answer && other.Contains(marker)),
        };
    }

    /// <summary>The longest beginning of the text that the bytes contain, and its second word, which is the key of many commands.</summary>
    private static IEnumerable<string> MarkersIn(string text, Turn turn)
    {
        string stable = text[..Math.Min(MarkerLengthMax, Unstable.Match(text).Index)];
        string beginning = stable;
        while (!turn.Contains(beginning))
        {
            beginning = beginning[..^1];
        }

        return stable.Split(' ').Skip(1).Take(1).Prepend(beginning.TrimEnd())
            .Where(marker => marker.Length >= MarkerLengthMin && turn.Contains(marker));
    }

    // Divides the sends as ConnectionTurns does.
    private void AddSend(TraceRecord send)
    {
        if (send.IsFromServer)
        {
            if (_unanswered.Remove(send.First, out Turn? answered) && _hasFaults)
            {
                answered.Answer = send.Number;
            }

            return;
        }

        if (!_unanswered.TryGetValue(send.First, out Turn? turn))
        {
            _turns.Add(turn = _unanswered[send.First] = new Turn(send, _hasFaults));
        }

        _turnOfSend[send.Number] = turn;
    }

    /// <summary>A literal, a body, or a word that begins with a digit or looks like an identifier of a row.</summary>
    [GeneratedRegex("""'[^']*'?|(?<=^[A-Z]+ [^" ]+ )["{\[].*|(?<==)[^&\s]+|\b[0-9a-fA-F-]{8,}\b|\b[0-9]\w*""")]
    private static partial Regex Value { get; }

    /// <summary>The end of the text, or what a fault may change (a generated identifier), or what is not ASCII.</summary>
    [GeneratedRegex(@"\b[0-9a-fA-F]{8}|[^ -~]|$")]
    private static partial Regex Unstable { get; }

    private sealed class Turn(TraceRecord send, bool hasFaults)
    {
        /// <summary>The first send of the request.</summary>
        public TraceRecord Send => send;

        /// <summary>Whether the triggers of faults count the request.</summary>
        public bool HasFaults => hasFaults;

        /// <summary>The event that begins its answer, if the triggers count that.</summary>
        public long? Answer { get; set; }

        public bool Contains(string? text) =>
            send.Payload.AsSpan(0, Math.Min(send.Payload!.Length, ConnectionTurns.HeadBytes)).Contains(text, StringComparison.Ordinal);
    }
}
