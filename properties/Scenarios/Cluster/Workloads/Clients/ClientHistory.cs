// Records the calls and results of all clients in order, for the linearizability checker. The log position of each write serves as a
// witness. An event's number is its line in the history file. An operation can take effect only between its call and its result.
//
// Items are named by their owner and a number that the owner chose. An item whose creation was never acknowledged is named when the final
// graph is read. A node that no client created has no name, so no order of operations explains it.

using SimGraph.Properties.Linearizability.Formats;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

internal sealed class ClientHistory(AcceptedWrites? accepted = null, World? world = null)
{
    private readonly List<Recorded> _operations = [];
    private readonly List<(int Operation, bool IsCall)> _events = [];
    private readonly Dictionary<ulong, string> _names = [];
    private readonly Dictionary<(ulong Session, ulong Request), LogEntry> _committed = [];
    private readonly List<(LogEntry Entry, ulong First)> _repeats = [];

    private enum Ending
    {
        Open,
        Answered,
        NotApplied,
        Unknown,
    }

    /// <summary>The virtual time of each line, if the run is being recorded.</summary>
    public HistoryTimes Times { get; } = new();

    /// <summary>Names a graph node, unless it has a name.</summary>
    public void Name(ElementId node, string name) => _names.TryAdd(node.Value, name);

    /// <summary>Records a call, and returns the number of the operation.</summary>
    public int Call(int client, GraphAction action)
    {
        _events.Add((_operations.Count, true));
        _operations.Add(new Recorded(client, action) { CalledAt = MarkLine() });
        return _operations.Count - 1;
    }

    public void Return(int operation, GraphAction answered)
    {
        _operations[operation].Action = answered;
        End(operation, Ending.Answered);
    }

    /// <summary>Records a result that consists of nodes, whose names may not be known yet.</summary>
    public void Return(int operation, IReadOnlyList<ElementId> nodes)
    {
        _operations[operation].Nodes = nodes;
        End(operation, Ending.Answered);
    }

    /// <summary>Ends a write that certainly had no effect, or a read without a result.</summary>
    public void NotApplied(int operation) => End(operation, Ending.NotApplied);

    /// <summary>Ends an operation whose outcome is unknown.</summary>
    public void GaveUp(int operation) => End(operation, Ending.Unknown);

    /// <summary>Records the identity of the operation in the log.</summary>
    public void Sent(int operation, ulong session, ulong request) => _operations[operation].Request = (session, request);

    /// <summary>Records a newly committed entry. A retried write may be in the log more than once; the first entry counts.</summary>
    public void Committed(LogEntry entry)
    {
        if (entry.Kind is not (LogEntryKind.Command or LogEntryKind.UnboundedCommand))
        {
            return;
        }

        try
        {
            var command = ClientCommand.Decode(entry.Payload);
            if (command.Kind == ClientCommandKind.Write)
            {
                if (!_committed.TryAdd((command.Session, command.Request), entry))
                {
                    _repeats.Add((entry, _committed[(command.Session, command.Request)].Index));
                }

                accepted?.Committed(new LogPosition(entry.Index, entry.Term), command.Session, command.Request);
            }
        }
        catch (FormatException)
        {
            // The entry is not a client's write. The state machine rejects it too.
        }
    }

    /// <summary>Returns a violation that also says how writes to a subject can have taken effect too often.</summary>
    public Violation WithRepeats(string check, string message, string subject)
    {
        // A correct cluster also commits a request twice, so that is the explanation only if the clients have made no mistake.
        string[] mistakes = [.. ClientMistakes().Where(line => line.Contains(subject, StringComparison.Ordinal)).TakeLast(2)];
        string[] repeats =
        [
            .. _repeats.Select(static repeat =>
                    $"\n{RaftText.ContentOf(repeat.Entry)} is committed as entry {repeat.First}, and again as entry {repeat.Entry.Index}")
                .Where(line => line.Contains(subject, StringComparison.Ordinal)).TakeLast(2),
        ];
        const string Rule = "the state machine recognizes a repeat by its session and request, and does not apply it.";
        return new Violation(ViolationClass.Safety, check, message + string.Concat(mistakes is [] ? repeats : mistakes))
            .WithRule(mistakes is [] && repeats is not [] ? Rule : null);
    }

    public IReadOnlyList<Operation<GraphAction>> Operations() =>
    [
        .. _operations.Where(static recorded => recorded.Ending != Ending.NotApplied).Select(recorded => new Operation<GraphAction>(
            recorded.Client, Resolve(recorded), recorded.CalledAt,
            recorded.Ending == Ending.Answered ? recorded.EndedAt : Operation<GraphAction>.Never)
        {
            Position = _committed.TryGetValue(recorded.Request, out LogEntry? entry) ? entry.Index : null,
        }),
    ];

    /// <summary>The lines of the history file (docs/formats.md).</summary>
    public IEnumerable<string> Lines()
    {
        yield return GraphFormat.Header;
        foreach ((int number, bool isCall) in _events)
        {
            Recorded recorded = _operations[number];
            yield return isCall ? GraphHistoryWriter.Call(recorded.Client, recorded.Action)
                : recorded.Ending == Ending.NotApplied ? GraphHistoryWriter.Failed(recorded.Client)
                : GraphHistoryWriter.Return(recorded.Client, Resolve(recorded));
        }
    }

    /// <summary>The line of the newest event; the first line is the header.</summary>
    private int Line => _events.Count + 1;

    /// <summary>Finds committed writes that the client library has sent again in a new session, or has reported as not applied.</summary>
    private IEnumerable<string> ClientMistakes()
    {
        // The identity of each client's previous write. After an operation that never ended, it is unknown.
        Dictionary<int, (ulong Session, ulong Request)> previous = [];
        foreach (Recorded write in _operations.Where(static recorded => recorded.Request != default || recorded.Ending == Ending.Open))
        {
            (ulong Session, ulong Request) before = previous.GetValueOrDefault(write.Client);
            previous[write.Client] = write.Request;
            if (write.Request == before || !_committed.TryGetValue(write.Request, out LogEntry? last))
            {
                continue;
            }

            if (write.Ending == Ending.NotApplied)
            {
                yield return $"\n{RaftText.ContentOf(last)} is committed as entry {last.Index}, but the client library of c{write.Client} "
                    + "has reported it as certainly not applied, instead of reporting an unknown outcome";
            }
            else if (before.Session != write.Request.Session
                && _committed.TryGetValue((before.Session, before.Request + 1), out LogEntry? first))
            {
                yield return $"\nc{write.Client} made one call, which its client library sent in two sessions: {RaftText.ContentOf(first)} "
                    + $"is committed as entry {first.Index}, and {RaftText.ContentOf(last)} as entry {last.Index}. "
                    + "The cluster can recognize a repeat only within one session.";
            }
        }
    }

    private long MarkLine() => world is null ? Line : Times.Mark(Line, world);

    private void End(int operation, Ending ending)
    {
        _events.Add((operation, false));
        _operations[operation].EndedAt = MarkLine();
        _operations[operation].Ending = ending;
    }

    private GraphAction Resolve(Recorded recorded) => recorded.Nodes is { } nodes
        ? recorded.Action.Answered(nodes.Select(NameOf))
        : recorded.Action;

    private string NameOf(ElementId node) => _names.TryGetValue(node.Value, out string? name) ? name : $"?{node}";

    private sealed class Recorded(int client, GraphAction action)
    {
        public int Client { get; } = client;

        public GraphAction Action { get; set; } = action;

        public IReadOnlyList<ElementId>? Nodes { get; set; }

        public (ulong Session, ulong Request) Request { get; set; }

        public long CalledAt { get; init; }

        public long EndedAt { get; set; }

        public Ending Ending { get; set; }
    }
}
