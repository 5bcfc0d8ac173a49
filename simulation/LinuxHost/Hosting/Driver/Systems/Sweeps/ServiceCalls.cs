// The run lists its calls, but decodes only the protocols that have a conversation. The others, such as HTTP/2 and TLS, get their text
// from the decoders of reports.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Driver.Systems.Sweeps;

/// <summary>Finds a shape and a marker for each call of a survey.</summary>
internal sealed partial class ServiceCalls
{
    // An event takes memory even without a payload.
    private const int EventBytes = 256;
    private const int MarkerLengthMin = 3;
    private const int MarkerLengthMax = 80;

    private readonly List<TraceRecord> _events = [];
    private readonly HashSet<CoverageGap> _gaps = [];
    private long _bytes;
    private long _lastKeptStep;

    /// <summary>What <see cref="ToList"/> has left out.</summary>
    public IReadOnlyCollection<CoverageGap> Gaps => _gaps;

    public void Observe(TraceRecord happened)
    {
        if (MessageReader.Needs(happened) && (_bytes += EventBytes + (happened.Payload?.Length ?? 0)) <= CheckLimits.ListedTraffic.Max)
        {
            _events.Add(happened);
            _lastKeptStep = happened.Step;
        }
    }

    /// <summary>Returns the first calls between services in their order, without handshakes and heartbeats.</summary>
    public IReadOnlyList<ServiceCall> ToList(IReadOnlyList<ListedCall> listed, HostedPlan plan, IReadOnlyList<IProtocol> protocols)
    {
        Dictionary<string, string> services = plan.System.Services
            .SelectMany(SystemPlan.MachinesOf, static (service, machine) => (machine, service.Name)).ToDictionary();
        Dictionary<ListedCall, string> decoded = Decode(listed, protocols);
        Dictionary<long, string> previous = [];
        List<ServiceCall> calls = [];
        foreach ((int index, ListedCall call) in listed.Index())
        {
            if ((call.Text ?? decoded.GetValueOrDefault(call)) is not { } text
                || !services.TryGetValue(call.Client, out string? client) || !services.TryGetValue(call.Server, out string? server))
            {
                continue;
            }

            if (!CheckLimits.ListedCalls.Allows(calls.Count + 1, gap => _gaps.Add(gap)))
            {
                break;
            }

            // A single word, such as COMMIT, depends on what it follows.
            string shape = Value.Replace(text, "?");
            string? context = shape.Contains(' ', StringComparison.Ordinal) ? null : previous.GetValueOrDefault(call.Connection);
            previous[call.Connection] = shape;
            string? marker = MarkersIn(text, call).MinBy(candidate => Earlier(candidate).Count());
            calls.Add(new ServiceCall(call, $"{client} {server} {shape} {context}", marker, Earlier(marker)));

            IEnumerable<ListedCall> Earlier(string? part) =>
                listed.Take(index).Where(other => other.Client == call.Client && other.Server == call.Server && Contains(other, part));
        }

        return calls;
    }

    private static bool Contains(ListedCall call, string? text) => text is null || call.Content.Contains(text, StringComparison.Ordinal);

    /// <summary>The longest beginning of the text that the call contains, and its second word, which is the key of many commands.</summary>
    private static IEnumerable<string> MarkersIn(string text, ListedCall call)
    {
        string stable = text[..Math.Min(MarkerLengthMax, Unstable.Match(text).Index)];
        string beginning = stable;
        while (!Contains(call, beginning))
        {
            beginning = beginning[..^1];
        }

        return stable.Split(' ').Skip(1).Take(1).Prepend(beginning.TrimEnd())
            .Where(marker => marker.Length >= MarkerLengthMin && Contains(call, marker));
    }

    /// <summary>Returns the last message of each call without a text, unless all its messages are routine.</summary>
    private Dictionary<ListedCall, string> Decode(IReadOnlyList<ListedCall> listed, IReadOnlyList<IProtocol> protocols)
    {
        if (_bytes > CheckLimits.ListedTraffic.Max && listed.Any(call => call.Text is null && call.Step >= _lastKeptStep))
        {
            _gaps.Add(CheckLimits.ListedTraffic.Gap);
        }

        ILookup<long, ListedCall> connections = listed.Where(static call => call.Text is null).ToLookup(static call => call.Connection);
        List<TraceRecord> events = _events.FindAll(happened => connections.Contains(happened.First));
        Dictionary<long, long> steps = events.ToDictionary(static happened => happened.Number, static happened => happened.Step);
        Dictionary<ListedCall, string> texts = new(ReferenceEqualityComparer.Instance);
        foreach (TraceMessage message in MessageReader.Read(events, protocols).Where(static message => !message.IsRoutine))
        {
            long step = steps.GetValueOrDefault(message.Sent);
            if (connections[message.Connection].LastOrDefault(call => call.Step <= step) is { } call && call.Client == message.From)
            {
                texts[call] = message.Text;
            }
        }

        return texts;
    }

    /// <summary>A literal, a body, or a word that begins with a digit or looks like an identifier of a row.</summary>
    [GeneratedRegex("""'[^']*'?|(?<=^[A-Z]+ [^" ]+ )["{\[].*|(?<==)[^&\s]+|\b[0-9a-fA-F-]{8,}\b|\b[0-9]\w*""")]
    private static partial Regex Value { get; }

    /// <summary>The end of the text, or what a fault may change (a body or a generated identifier), or what is not ASCII.</summary>
    [GeneratedRegex(@"(?<=^[A-Z]+ /\S*) |\b[0-9a-fA-F]{8}|[^ -~]|$")]
    private static partial Regex Unstable { get; }
}
