using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.Wire;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Gives a cluster of cores the same events as a cluster of machines. Messages overtake each other, so each has a connection of its own.
/// Cores have no virtual time, so each event takes a millisecond.
/// </summary>
internal sealed class CoreTrace(Action<TraceRecord> listener)
{
    private readonly Dictionary<ConsensusMessage, TraceRecord> _sends = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<(NodeId Node, string Aspect), string> _shown = [];
    private readonly Dictionary<NodeId, int> _boots = [];
    private readonly Dictionary<string, long> _latest = [];
    private readonly FrameWriter _frame = new();
    private long _number;
    private long _step;

    /// <summary>Passes on an event of the world in which the cores run.</summary>
    public void Forward(TraceRecord record)
    {
        _step = record.Step;
        _number++;
        listener(record with { Number = _number, Cause = _number - 1, At = TimeSpan.FromMilliseconds(_number) });
    }

    public TraceRecord Add(TraceKind kind, NodeId? node, string? text, long first = 0)
    {
        TraceRecord record = Next(kind, node, first) with { Text = text };
        listener(record);
        return record;
    }

    public void Start(CoreNode node)
    {
        Add(TraceKind.Boot, node.Id, null, _boots[node.Id] = _boots.GetValueOrDefault(node.Id) + 1);
        Add(TraceKind.Note, node.Id, $"recovers {RaftText.Of(node.DurableHard)}, and a log that ends at {RaftText.Of(node.Core!.Last)}");
        _shown.Remove((node.Id, nameof(TraceKind.Role)));
    }

    public void Crash(CoreNode node) => Add(TraceKind.Crash, node.Id, null, _boots[node.Id]);

    /// <summary>Adds what has changed in a core since the last call.</summary>
    public void Observe(CoreNode node)
    {
        ConsensusCore core = node.Core!;
        if (Changed(node, nameof(TraceKind.Role), RaftText.Of(core.Role, core.Term)) is { } role)
        {
            Add(TraceKind.Role, node.Id, role, core.Role == ConsensusRole.Leader ? 1 : 0);
        }

        if (Changed(node, nameof(core.Membership), RaftText.Of(core.Membership)) is { } members && !core.Membership.Voters.IsEmpty)
        {
            Add(TraceKind.Note, node.Id, $"follows the membership: {members}");
        }

        if (core.CommitIndex > node.SeenCommit && node.HandedAt(core.CommitIndex) is { } entry)
        {
            Add(TraceKind.Note, node.Id, $"commits up to {RaftText.Of([entry])}");
        }
    }

    public void Send(ConsensusMessage message)
    {
        _frame.Clear();
        _frame.Write(new ConsensusPayload(message));
        long connection = Add(TraceKind.Connect, message.From, $"n{message.To}:0", _number + 1).First;
        listener(_sends[message] = Next(TraceKind.Send, message.From, connection) with
        {
            Second = _frame.Length,
            Payload = Encoding.Latin1.GetString(_frame.Written.Span),
        });
    }

    public void Deliver(ConsensusMessage message)
    {
        if (!_sends.ContainsKey(message))
        {
            Add(TraceKind.Fault, message.From, $"network.duplicate to n{message.To}");
            Send(message);
        }

        _sends.Remove(message, out TraceRecord? send);
        listener(Next(TraceKind.Deliver, message.To, send!.First) with { Cause = send.Number, Second = send.Second });
    }

    private string? Changed(CoreNode node, string aspect, string text) =>
        _shown.GetValueOrDefault((node.Id, aspect)) == text ? null : _shown[(node.Id, aspect)] = text;

    /// <summary>The cause of an event is the previous one on its machine.</summary>
    private TraceRecord Next(TraceKind kind, NodeId? node, long first)
    {
        string machine = node is null ? "world" : $"n{node}";
        long cause = _latest.GetValueOrDefault(machine);
        _latest[machine] = ++_number;
        return new TraceRecord(_number, cause, TimeSpan.FromMilliseconds(_number), _step, machine, null, kind, first, 0, null);
    }
}
