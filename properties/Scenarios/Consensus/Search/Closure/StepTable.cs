using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using static SimGraph.Properties.Consensus.Search.ObjectGraphHash;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>
/// Numbers the states and the inputs of the nodes. The real core runs once for each pair of them, with the checker of the history in
/// which the pair first occurs. That settles all checks that concern the node alone; a <see cref="Observation"/> stands for the others.
/// </summary>
internal sealed class StepTable
{
    private readonly bool _hasSingleInputs;
    private readonly StateCopy _copy = new();
    private readonly FormerLeaders _formerLeaders = new();
    private readonly List<ClosureNode> _states = [];
    private readonly List<ulong> _hashes = [];
    private readonly Dictionary<ulong, int> _stateIds = [];
    private readonly List<Input>[] _inputs = [[], [], []];
    private readonly Dictionary<ulong, int> _messageIds = [];
    private readonly List<ClosureStep?[]> _rows = [];
    private readonly Dictionary<(int Target, int Continued, PerNode Sent, Observation? Observation), ClosureStep> _steps = [];
    private readonly Observations _observations = new();
    private readonly Dictionary<int, int> _betweenTurns = [];
    private readonly ClosureStep _none = new(-1, -1, default, null);

    // A copy of a state that its last input has not changed, for the next input.
    private (int State, CoreNode? Node) _spare = (-1, null);
    private int _mark;

    public StepTable(ClosureBounds bounds)
    {
        _hasSingleInputs = bounds.HasSingleInputs;
        Driver = new NodeDriver(bounds);
        Histories = new Histories(Driver);
        List<Input> events =
            [new(ClosureInputKind.Heartbeat), new(ClosureInputKind.Write), new(ClosureInputKind.Timeout), new(ClosureInputKind.Crash)];
        events.AddRange(bounds.HasSingleInputs ? [] : [new Input(ClosureInputKind.BeginLostTurn)]);
        events.AddRange(bounds.HasReads ? [new Input(ClosureInputKind.Read)] : []);
        events.AddRange(bounds.HasSnapshots ? [new Input(ClosureInputKind.Compact)] : []);
        for (int id = 1; id <= ClosureBounds.Nodes; id++)
        {
            events.Add(new Input(ClosureInputKind.Unreachable, id));
            events.AddRange(
                bounds.HasSnapshots ? [new(ClosureInputKind.SnapshotDelivered, id), new(ClosureInputKind.SnapshotFailed, id)] : []);
            Intern(Driver.Started(new CoreNode(new NodeId(id))));
        }

        Events = events.Count;
        Array.ForEach(_inputs, inputs => inputs.AddRange(events));
    }

    public static PerNode FirstStates => new(0, 1, 2);

    public NodeDriver Driver { get; }

    public Histories Histories { get; }

    public NumberSets Sets { get; } = new();

    /// <summary>The inputs below this number need no message, and no history rules them out.</summary>
    public int Events { get; }

    public IReadOnlyList<ClosureNode> States => _states;

    public IReadOnlyList<Input> InputsOf(int node) => _inputs[node];

    /// <summary>A value that no <see cref="ClosureStep.Mark"/> has yet.</summary>
    public int NextMark() => ++_mark;

    /// <summary>Removes the states within a turn from a set. No turn needs to overlap another, because messages stay.</summary>
    public int BetweenTurns(int states)
    {
        if (!_betweenTurns.TryGetValue(states, out int rest))
        {
            _betweenTurns[states] = rest = Sets.Of(Sets[states].Where(state => !_states[state].IsInTurn));
        }

        return rest;
    }

    /// <summary>Returns null if the input is not possible, has no effect, or leads out of the bounds.</summary>
    /// <exception cref="ProtocolViolationException">A check fails.</exception>
    public ClosureStep? Of(int state, int input, in History history)
    {
        ClosureStep?[] row = _rows[state];
        if (input >= row.Length)
        {
            Array.Resize(ref row, input + 16);
            _rows[state] = row;
        }

        ClosureStep step = row[input] ??= Execute(state, input, history) ?? _none;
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
            inputs.Add(new Input(ClosureInputKind.Receive, Message: message));
        }

        return id;
    }

    private static bool IsVote(ConsensusMessage message) =>
        message is { Kind: MessageKind.VoteRequest } or { Kind: MessageKind.VoteResponse, Rejected: false };

    private int Intern(CoreNode node)
    {
        ulong hash = _formerLeaders.HashOf(node);
        return _stateIds.TryGetValue(hash, out int id) ? id : Add(new ClosureNode(node), hash, key: hash);
    }

    private int Add(ClosureNode state, ulong hash, ulong key)
    {
        _states.Add(state);
        _hashes.Add(hash);
        _rows.Add([]);
        return _stateIds[key] = _states.Count - 1;
    }

    private ClosureStep? Execute(int state, int number, in History history)
    {
        ClosureNode source = _states[state];
        Input input = _inputs[source.Node.Id.Value - 1][number];

        // A crash before the Ready is taken has the same effect as a crash before the turn.
        if (source.IsInTurn && input.Kind is ClosureInputKind.Crash or ClosureInputKind.BeginLostTurn)
        {
            return null;
        }

        if (input.Kind == ClosureInputKind.BeginLostTurn)
        {
            ulong key = Append(_hashes[state], (ulong)TurnEnd.Crash);
            int begun = _stateIds.TryGetValue(key, out int id) ? id : Add(new(source.Node, TurnEnd.Crash, state), _hashes[state], key);
            return StepTo(state, begun, default, null);
        }

        // An input that leaves no work but messages can as well have a turn of its own, before the lost one.
        bool beginsLostTurn = source.End == TurnEnd.Crash && _states[source.Ended!.Value].Node == source.Node;
        if (beginsLostTurn && (Of(source.Ended!.Value, number, history) is not { } alone || alone.Continued == alone.Target))
        {
            return null;
        }

        return Driver.IsEnabled(source.Node, input) ? Run(state, number, input, history) : null;
    }

    private ClosureStep? Run(int state, int number, Input input, in History history)
    {
        ClosureNode source = _states[state];
        CoreNode node = _spare.State == state ? _spare.Node! : _copy.Of(source.Node);
        _spare = (-1, null);
        Driver.Begin(node, input, script: null);
        if (!Driver.IsWithinBounds(node))
        {
            return null;
        }

        ulong inTurn = _formerLeaders.HashOf(node);
        if (inTurn == _hashes[state] && OnlyRepeats(source, number, node, history))
        {
            CoreInternals.Outbox(node.Core!).Clear();
            _spare = input.Kind == ClosureInputKind.Receive ? (state, node) : _spare;
            return null;
        }

        ProtocolChecker checker = Histories.CheckerFor(history, node);
        (PerNode sent, ulong vote) = Work(node, source.End, checker);
        if (!Driver.IsWithinBounds(node))
        {
            return null;
        }

        Observation? observation = source.End == TurnEnd.Crash ? _observations.OfCrash(source, input, node)
            : _observations.OfFlush(source, input, _states[source.Ended ?? state].Node, node, vote);
        if (source.End == TurnEnd.Crash)
        {
            Driver.Restart(node, script: null);
        }

        int target = Intern(node);

        // The real loop ticks after the other inputs of a turn.
        bool goesOn = !_hasSingleInputs && input.Kind != ClosureInputKind.Timeout && inTurn != _hashes[target];
        int continued = goesOn ? Continued(source with { Ended = target }, input, inTurn, history) : target;
        return StepTo(target, continued, sent, observation);
    }

    /// <summary>Whether an input that has left the state as it is sends nothing, or only what it also sends after the turn.</summary>
    private bool OnlyRepeats(ClosureNode source, int input, CoreNode node, in History history)
    {
        List<ConsensusMessage> outbox = CoreInternals.Outbox(node.Core!);
        if (node.Promises.Check(node.Core!) is not null)
        {
            return false;
        }

        if (outbox.Count == 0 || source.End == TurnEnd.Crash)
        {
            return outbox.TrueForAll(static message => message.IsPromise);
        }

        return source.Ended is { } ended && Of(ended, input, history) is { } alone && alone.Target == ended
            && alone.Sent == outbox.Aggregate(default(PerNode), With);
    }

    private PerNode With(PerNode sent, ConsensusMessage message)
    {
        int receiver = message.To.Value - 1;
        return sent.With(receiver, Sets.Union(sent[receiver], Sets.Of([Intern(message)])));
    }

    private (PerNode Sent, ulong Vote) Work(CoreNode node, TurnEnd end, ProtocolChecker checker)
    {
        (PerNode sent, ulong vote) = (default, 0);
        NodeDriver.Work(node, end, checker, message =>
        {
            sent = With(sent, message);
            if (IsVote(message))
            {
                Invariant.Check(message.Term == node.DurableHard.Term, "the search may forget the votes of ended terms");
                vote = Append(vote, NodeHash.Of(message));
            }
        });
        return (sent, vote);
    }

    /// <summary>The state in which the turn continues. Few are new, so repeating their input is cheaper than copying each.</summary>
    private int Continued(ClosureNode source, Input input, ulong hash, in History history)
    {
        ulong key = Append(hash, (ulong)source.End);
        if (_stateIds.TryGetValue(key, out int id))
        {
            return id;
        }

        CoreNode node = _copy.Of(source.Node);
        Driver.Begin(node, input, script: null);
        Histories.CheckerFor(history, node).OnStep(node);
        CoreInternals.Outbox(node.Core!).Clear();
        return Add(source with { Node = node }, hash, key);
    }

    private ClosureStep StepTo(int target, int continued, PerNode sent, Observation? observation)
    {
        if (!_steps.TryGetValue((target, continued, sent, observation), out ClosureStep? step))
        {
            _steps[(target, continued, sent, observation)] = step = new ClosureStep(target, continued, sent, observation);
        }

        return step;
    }
}
