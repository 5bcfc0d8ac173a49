using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using static SimGraph.Properties.Consensus.Search.StateHash;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>
/// Numbers the states and the inputs of the nodes. The real core runs once for each pair of them, with the checker of the history in
/// which the pair first occurs. That settles all checks that concern the node alone; a <see cref="Observation"/> stands for the others.
/// </summary>
internal sealed class StepTable
{
    private readonly ClosureBounds _bounds;
    private readonly StateCopy _copy = new();
    private readonly FormerLeaders _formerLeaders = new();
    private readonly List<CoreNode> _states = [];
    private readonly Dictionary<ulong, int> _stateIds = [];
    private readonly List<Input>[] _inputs = [[], [], []];
    private readonly Dictionary<ulong, int> _messageIds = [];
    private readonly List<Step?[]> _rows = [];
    private readonly Dictionary<(int Target, PerNode Sent, Observation? Observation), Step> _steps = [];
    private readonly Dictionary<ulong, Observation> _observations = [];
    private readonly Step _none = new(-1, default, null);
    private int _mark;

    public StepTable(ClosureBounds bounds)
    {
        _bounds = bounds;
        Driver = new NodeDriver(bounds);
        Histories = new Histories(Driver);
        List<Input> events =
            [new(InputKind.Heartbeat), new(InputKind.Write), new(InputKind.Compact), new(InputKind.Timeout), new(InputKind.Crash)];
        for (int id = 1; id <= ClosureBounds.Nodes; id++)
        {
            events.AddRange([new Input(InputKind.SnapshotDelivered, id), new Input(InputKind.SnapshotFailed, id)]);
            Intern(Driver.Started(new CoreNode(new NodeId(id))));
        }

        Events = events.Count;
        events.AddRange(Enumerable.Range(0, bounds.Entries + 1).Select(static index => new Input(InputKind.Read, index)));
        Array.ForEach(_inputs, inputs => inputs.AddRange(events));
    }

    public static PerNode FirstStates => new(0, 1, 2);

    public NodeDriver Driver { get; }

    public Histories Histories { get; }

    public NumberSets Sets { get; } = new();

    /// <summary>The inputs below this number need no message, and no history rules them out.</summary>
    public int Events { get; }

    public IReadOnlyList<CoreNode> States => _states;

    public IReadOnlyList<Input> InputsOf(int node) => _inputs[node];

    /// <summary>A value that no <see cref="Step.Mark"/> has yet.</summary>
    public int NextMark() => ++_mark;

    /// <summary>The input that begins a read in this history; null if none may begin.</summary>
    public int? ReadIn(in History history) =>
        _bounds.HasRead && history.ReadIndex is null ? Events + Histories.CommittedIndex(history) : null;

    /// <summary>Returns null if the input is not possible, has no effect, or leads out of the bounds.</summary>
    /// <exception cref="ProtocolViolationException">A check fails.</exception>
    public Step? Of(int state, int input, in History history)
    {
        Step?[] row = _rows[state];
        if (input >= row.Length)
        {
            Array.Resize(ref row, input + 16);
            _rows[state] = row;
        }

        Step step = row[input] ??= Execute(state, input, history) ?? _none;
        return step == _none ? null : step;
    }

    /// <summary>The number of the message among the inputs of its receiver.</summary>
    public int Intern(ConsensusMessage message)
    {
        ulong hash = NodeHash.Of(message);
        if (!_messageIds.TryGetValue(hash, out int id))
        {
            List<Input> inputs = _inputs[message.To.Value - 1];
            _messageIds[hash] = id = inputs.Count;
            inputs.Add(new Input(InputKind.Receive, Message: message));
        }

        return id;
    }

    private static bool IsVote(ConsensusMessage message) =>
        message is { Kind: MessageKind.VoteRequest } or { Kind: MessageKind.VoteResponse, Rejected: false };

    private static bool MayChangeHistory(CoreNode before, CoreNode after, Input input)
    {
        bool writesLog = input.Kind != InputKind.Compact
            && (after.Snapshot != before.Snapshot || !after.Handed.SequenceEqual(before.Handed));
        if (writesLog || after.DurableHard != before.DurableHard || input.Kind == InputKind.Read)
        {
            return true;
        }

        bool isElected = after.Core!.Role == ConsensusRole.Leader && before.Core!.Role != ConsensusRole.Leader;
        bool commits = after.SeenLeadingTerm == after.Core.Term && after.Core.CommitIndex > before.Core!.CommitIndex;
        return isElected || commits;
    }

    private int Intern(CoreNode node)
    {
        ulong hash = _formerLeaders.HashOf(node);
        if (!_stateIds.TryGetValue(hash, out int id))
        {
            _stateIds[hash] = id = _states.Count;
            _states.Add(node);
            _rows.Add([]);
        }

        return id;
    }

    private Step? Execute(int state, int number, in History history)
    {
        CoreNode before = _states[state];
        Input input = _inputs[before.Id.Value - 1][number];
        if (!Driver.IsEnabled(before, input))
        {
            return null;
        }

        CoreNode node = _copy.Of(before);
        PerNode sent = default;
        bool votes = false;
        ulong view = NodeHash.View(before);
        ulong views = Append(view, input.Kind == InputKind.Read ? (ulong)number : 0);
        void Send(ConsensusMessage message)
        {
            int receiver = message.To.Value - 1;
            sent = sent.With(receiver, Sets.Union(sent[receiver], Sets.Of([Intern(message)])));
            if (IsVote(message))
            {
                Invariant.Check(message.Term == node.DurableHard.Term, "the search may forget the votes of ended terms");
                votes = true;
            }
        }

        void Watch()
        {
            ulong now = NodeHash.View(node);
            views = now == view ? views : Append(views, now);
            view = now;
        }

        Driver.Begin(node, input, script: null);
        if (!Driver.Work(node, Histories.CheckerFor(history, node), Send, Watch))
        {
            return null;
        }

        bool mayChangeHistory = MayChangeHistory(before, node, input);
        bool learnsOfCommit = node.Core!.CommitIndex > before.Core!.CommitIndex || node.AppliedIndex > before.AppliedIndex;
        Observation? observation = null;
        ulong key = Append(views, votes ? 1UL : 0);
        if ((mayChangeHistory || learnsOfCommit || votes) && !_observations.TryGetValue(key, out observation))
        {
            _observations[key] = observation = new Observation(_observations.Count, before, input, mayChangeHistory);
        }

        return StepTo(Intern(node), sent, observation, state);
    }

    private Step? StepTo(int target, PerNode sent, Observation? observation, int source)
    {
        if (target == source && sent == default && observation is null)
        {
            return null;
        }

        if (!_steps.TryGetValue((target, sent, observation), out Step? step))
        {
            _steps[(target, sent, observation)] = step = new Step(target, sent, observation);
        }

        return step;
    }
}
