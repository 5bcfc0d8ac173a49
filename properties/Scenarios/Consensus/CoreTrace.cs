using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Replication.Wire;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// Gives a cluster of cores the same events as a cluster of machines. Messages overtake each other, so each has a connection of its own.
/// Cores have no virtual time, so each event takes a millisecond. The events with a headline make up the story.
/// </summary>
internal sealed class CoreTrace(Action<TraceRecord> listener)
{
    private readonly Dictionary<ConsensusMessage, TraceRecord> _sends = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<(NodeId Node, string Aspect), string> _shown = [];
    private readonly Dictionary<NodeId, int> _boots = [];
    private readonly Dictionary<string, long> _latest = [];
    private readonly FrameWriter _frame = new();
    private readonly Dictionary<NodeId, (LogPosition Start, LogPosition Last, ulong Commit)> _logs = [];
    private readonly Dictionary<(NodeId Candidate, ulong Term), NodeSet> _votes = [];
    private readonly HashSet<string> _toldInRecovery = [];
    private readonly Dictionary<NodeId, ConsensusMessage> _lastInputs = [];
    private long _number;

    /// <summary>The message that a core is processing.</summary>
    private ConsensusMessage? _input;

    public long Step { get; set; }

    /// <summary>The node that takes an input or works. If a check of safety fails, it is a check of this node.</summary>
    public NodeId? Acting { get; set; }

    /// <summary>While the cluster must make progress, the messages that fail to achieve it belong to the story.</summary>
    public bool AwaitsProgress { get; set; }

    /// <summary>Passes on an event of the world in which the cores run.</summary>
    public void Forward(TraceRecord record)
    {
        Step = record.Step;
        _number++;
        listener(record with { Number = _number, Cause = _number - 1, At = TimeSpan.FromMilliseconds(_number) });
    }

    public TraceRecord Add(TraceKind kind, NodeId? node, string? text, long first = 0, Headline? headline = null)
    {
        TraceRecord record = Next(kind, node, first) with { Text = text, Headline = headline };
        listener(record);
        return record;
    }

    /// <summary>Adds a note that the story may show.</summary>
    public void Tell(NodeId? node, string text, HeadlineRank rank, TraceKind kind = TraceKind.Note) =>
        Add(kind, node, text, headline: new Headline(LineOf(node, text), rank));

    /// <summary>Adds a note that says which faults end.</summary>
    public void TellRecovery(NodeId? node, string text) =>
        Add(TraceKind.Note, node, text, headline: new Headline(LineOf(node, text), HeadlineRank.Major) { IsRecovery = true });

    public void Fault(CoreStep step, HeadlineRank rank = HeadlineRank.Major) => Add(
        TraceKind.Fault, new NodeId(step.Nodes.First + 1), $"{CoreStepText.FaultOf(step.Kind)} {CoreStepText.PhraseOf(step)}",
        headline: new Headline($"FAULT {CoreStepText.PhraseOf(step)}", rank));

    public void Start(CoreNode node)
    {
        ConsensusCore core = node.Core!;
        string state = $"{RaftText.Of(node.DurableHard)}, and a log that ends at {RaftText.Of(core.Last)}";
        Headline? restart = _boots.ContainsKey(node.Id) ? new Headline($"n{node.Id} restarts with {state}", HeadlineRank.Notable) : null;
        Add(TraceKind.Boot, node.Id, null, _boots[node.Id] = _boots.GetValueOrDefault(node.Id) + 1);
        Add(TraceKind.Note, node.Id, $"recovers {state}", headline: restart);
        _lastInputs.Remove(node.Id);
        _shown.Remove((node.Id, nameof(TraceKind.Role)));
        _logs[node.Id] = (core.Start, core.Last, core.CommitIndex);
    }

    public void Crash(CoreNode node) =>
        Add(TraceKind.Crash, node.Id, null, _boots[node.Id], new Headline($"FAULT n{node.Id} crashes", HeadlineRank.Major));

    /// <summary>Adds what has changed in a core since the last call.</summary>
    public void Observe(CoreNode node)
    {
        ConsensusCore core = node.Core!;
        Acting = node.Id;
        if (Changed(node, nameof(TraceKind.Role), RaftText.Of(core.Role, core.Term)) is { } role)
        {
            Add(TraceKind.Role, node.Id, role, core.Role == ConsensusRole.Leader ? 1 : 0, HeadlineOfRole(node.Id, core));
        }

        ObserveLog(node.Id, core);
        if (core.CommitIndex > _logs[node.Id].Commit)
        {
            string text = $"commits up to entry {core.CommitIndex}";
            bool decides = _input is null or { Kind: MessageKind.AppendResponse };
            string holders = string.Join(' ', core.Membership.Voters.Select(static voter => voter.Id)
                .Where(id => core.MatchOf(id) >= core.CommitIndex).Select(static id => $"n{id}"));
            string line = $"n{node.Id} {text}{(holders is [] ? string.Empty : $", acknowledged by {holders}")}";
            Add(TraceKind.Note, node.Id, text, headline: new Headline(line, decides ? HeadlineRank.Notable : HeadlineRank.Detail));
        }

        _logs[node.Id] = (core.Start, core.Last, core.CommitIndex);
    }

    public void Send(ConsensusMessage message, bool isCopy = false)
    {
        bool isVote = !isCopy && message is { Kind: MessageKind.VoteResponse, Rejected: false };
        _frame.Clear();
        _frame.Write(new ConsensusPayload(message));
        long connection = Add(TraceKind.Connect, message.From, $"n{message.To}:0", _number + 1).First;
        listener(_sends[message] = Next(TraceKind.Send, message.From, connection) with
        {
            Second = _frame.Length,
            Payload = Encoding.Latin1.GetString(_frame.Written.Span),
            Headline = isVote ? new Headline($"n{message.From} votes for n{message.To} in term {message.Term}", HeadlineRank.Detail) : null,
        });
    }

    public void Deliver(ConsensusMessage message, bool isLate)
    {
        if (!_sends.ContainsKey(message))
        {
            Add(TraceKind.Fault, message.From, $"network.duplicate to n{message.To}");
            Send(message, isCopy: true);
        }

        (_input, _lastInputs[message.To], Acting) = (message, message, message.To);
        if (message is { Kind: MessageKind.VoteResponse, Rejected: false })
        {
            _votes[(message.To, message.Term)] = _votes.GetValueOrDefault((message.To, message.Term)) | NodeSet.Of(message.From);
        }

        _sends.Remove(message, out TraceRecord? send);
        listener(Next(TraceKind.Deliver, message.To, send!.First) with
        {
            Cause = send.Number,
            Second = send.Second,
            Headline = HeadlineOf(message, isLate),
        });
    }

    public void EndDelivery() => _input = null;

    /// <summary>Names the last message, if any, that the node which has failed a check has received.</summary>
    public void ShowLastInput()
    {
        if (Acting is { } node && _lastInputs.TryGetValue(node, out ConsensusMessage? message))
        {
            string verb = _input is null ? "had last received" : "was handling";
            Tell(node, $"{verb} \"{RaftText.Of(message)}\" from n{message.From}", HeadlineRank.Notable);
        }
    }

    private static string LineOf(NodeId? node, string text) => node is null ? text : $"n{node} {text}";

    private Headline? HeadlineOf(ConsensusMessage message, bool isLate)
    {
        string line = $"n{message.From} → n{message.To} {RaftText.Of(message)}";
        bool isOfElection = message.Kind is MessageKind.PreVoteRequest or MessageKind.PreVoteResponse or MessageKind.VoteRequest;
        return message switch
        {
            _ when isLate => new Headline($"{line}, which was delayed", HeadlineRank.Notable),
            _ when AwaitsProgress && (isOfElection || message.Rejected) =>
                _toldInRecovery.Add(line) ? new Headline(line, HeadlineRank.Notable) : null,
            { Kind: MessageKind.TimeoutNow } => new Headline(line, HeadlineRank.Notable),
            { Kind: MessageKind.HeartbeatResponse, ReadContext: > 0 } => new Headline(line, HeadlineRank.Detail),
            { Kind: MessageKind.VoteResponse, Rejected: true } => new Headline(line, HeadlineRank.Detail),
            _ => null,
        };
    }

    private Headline? HeadlineOfRole(NodeId id, ConsensusCore core)
    {
        NodeSet votes = _votes.GetValueOrDefault((id, core.Term)) | (core.Membership.IsVoter(id) ? NodeSet.Of(id) : default);
        return core.Role switch
        {
            ConsensusRole.Leader => new Headline($"n{id} leads term {core.Term} with the votes of {votes}", HeadlineRank.Major),
            ConsensusRole.Candidate => new Headline($"n{id} campaigns in term {core.Term}", HeadlineRank.Detail),
            _ => null,
        };
    }

    private void ObserveLog(NodeId id, ConsensusCore core)
    {
        (LogPosition start, LogPosition last, _) = _logs[id];
        string members = RaftText.Of(core.Membership);
        bool hasNewMembers = _shown.GetValueOrDefault((id, nameof(core.Membership))) != members;
        _shown[(id, nameof(core.Membership))] = members;
        string change = hasNewMembers ? $", and now has {members}" : string.Empty;
        if (_input is { Kind: MessageKind.InstallSnapshot } install && core.Start != start)
        {
            string content = install.SnapshotMembership is { } included ? $" ({RaftText.Of(included)})" : string.Empty;
            Tell(id, $"installs n{install.From}'s snapshot up to entry {core.Start.Index}{content}, and has {members}", HeadlineRank.Major);
        }
        else if (core.Last != last && _input is { Kind: MessageKind.AppendRequest } append)
        {
            bool replaces = core.Last.Index < last.Index || append.Entries.Any(one => one.Index == last.Index && one.Term != last.Term);
            string loss = replaces ? $", drops its {RaftText.Of(last)}" : string.Empty;
            HeadlineRank rank = replaces ? HeadlineRank.Major : hasNewMembers ? HeadlineRank.Notable : HeadlineRank.Detail;
            Tell(id, $"takes {RaftText.Of(append.Entries)} from n{append.From}{loss}{change}", rank);
        }
        else if (core.Last != last)
        {
            HeadlineRank rank = hasNewMembers ? HeadlineRank.Major : core.Term == last.Term ? HeadlineRank.Notable : HeadlineRank.Detail;
            Tell(id, $"appends {RaftText.Of(core.Last)}{change}", rank);
        }
        else if (hasNewMembers && !core.Membership.Voters.IsEmpty)
        {
            Add(TraceKind.Note, id, $"follows the membership: {members}");
        }
    }

    private string? Changed(CoreNode node, string aspect, string text) =>
        _shown.GetValueOrDefault((node.Id, aspect)) == text ? null : _shown[(node.Id, aspect)] = text;

    /// <summary>The cause of an event is the previous one on its machine.</summary>
    private TraceRecord Next(TraceKind kind, NodeId? node, long first)
    {
        string machine = node is null ? "world" : $"n{node}";
        long cause = _latest.GetValueOrDefault(machine);
        _latest[machine] = ++_number;
        return new TraceRecord(_number, cause, TimeSpan.FromMilliseconds(_number), Step, machine, null, kind, first, 0, null);
    }
}
