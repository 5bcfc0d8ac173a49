// The states of a user's protocol: its nodes, the messages in transit, and how much of each bound is used. A state is an array of numbers
// from the NodeTable, in the order: timeouts, crashes, duplicates, the state of each node, and the messages in ascending order.
//
// While duplicates are left, a delivered message stays as the complement of its number. So a duplicate is chosen only when it arrives,
// which makes far fewer states than a choice at each first delivery.
//
// Loss needs no step, because an invariant sees only the nodes, and a lost message looks to them like one that is never delivered. For the
// same reason, an input that neither changes its node nor sends anything is skipped: whatever can follow it can also happen without it.
// Only a deadlock can depend on a message that has arrived too early, so its delivery counts if the protocol declares its ends.

namespace SimGraph.Simulation.States;

/// <summary>An input for a node. A duplicate delivers a message again.</summary>
internal readonly record struct ProtocolStep(NodeInput Input, bool IsDuplicate = false);

internal sealed class ProtocolSpace<TState, TMessage> : IUserSpace<int[], ProtocolStep>
{
    private const int NodesMax = 64;

    private const int Timeouts = 0;
    private const int Crashes = 1;
    private const int Duplicates = 2;
    private const int FirstNode = 3;

    private readonly Protocol<TState, TMessage> _protocol;
    private readonly ProtocolBounds? _bounds;
    private readonly ModelGuard _guard;
    private readonly NodeTable<TState, TMessage> _table;
    private readonly NodeInput[] _crashes;

    /// <param name="protocol">The user's protocol.</param>
    /// <param name="bounds">Null for the replay of a script, which may have any steps.</param>
    /// <param name="guard">Watches the calls of the protocol.</param>
    public ProtocolSpace(Protocol<TState, TMessage> protocol, ProtocolBounds? bounds, ModelGuard guard)
    {
        int nodes = NodesOf(protocol);
        if (nodes is < 1 or > NodesMax)
        {
            throw new UsageException($"Nodes is {nodes}, and must be from 1 to {NodesMax}");
        }

        (_protocol, _bounds, _guard, _table) = (protocol, bounds, guard, new NodeTable<TState, TMessage>(protocol, nodes, guard));
        DeclaresEnds = new Predicate<IReadOnlyList<TState>>(protocol.IsValidEnd).Method.DeclaringType != typeof(Protocol<TState, TMessage>);
        _crashes = [.. Enumerable.Range(0, nodes).Select(node => _table.InputOf(NodeInputKind.Crash, node))];
    }

    // A step of a node repeats all its earlier ones, so an endless exchange would otherwise take ever longer to reach another limit.
    public int DepthMax => 500;

    public IEnumerable<string> Coverage =>
    [
        $"Covered: {ModelVerdict.Count(Nodes, "node", "nodes")}, every order and loss of messages, and in one execution at most {_bounds}.",
        "Not covered: larger bounds, a crash within a handler, endless cycles, and waiting for a lost message.",
    ];

    public bool DeclaresEnds { get; }

    private int Nodes => _crashes.Length;

    private int FirstMessage => FirstNode + Nodes;

    public int[] Initial()
    {
        NodeResult[] started = [.. Enumerable.Range(0, Nodes).Select(_table.Start)];
        return [0, 0, 0, .. started.Select(static node => node.State.Id), .. started.SelectMany(static node => node.Sent).Order()];
    }

    public IEnumerable<ProtocolStep> Steps(int[] state)
    {
        for (int i = FirstMessage; i < state.Length; i++)
        {
            if (i == FirstMessage || state[i] != state[i - 1])
            {
                yield return new ProtocolStep(_table.Inputs[Math.Max(state[i], ~state[i])], IsDuplicate: state[i] < 0);
            }
        }

        for (int node = 0; node < Nodes; node++)
        {
            foreach (NodeInput timer in _bounds is null || state[Timeouts] < _bounds.Timeouts ? NodeOf(state, node).Timers : [])
            {
                yield return new ProtocolStep(timer);
            }

            if (_bounds is null || state[Crashes] < _bounds.Crashes)
            {
                yield return new ProtocolStep(_crashes[node]);
            }
        }
    }

    public int[] Next(int[] state, ProtocolStep step)
    {
        NodeInput input = step.Input;
        NodeState before = NodeOf(state, input.Node);
        NodeResult result = _table.After(before, input);
        bool isDelivery = input.Kind == NodeInputKind.Message && !step.IsDuplicate;
        if (_bounds is not null && IsIgnored(before, result) && !(isDelivery && DeclaresEnds))
        {
            return state;
        }

        int[] next = [.. state, .. result.Sent];
        next[FirstNode + input.Node] = result.State.Id;
        if (isDelivery)
        {
            next[Array.IndexOf(next, input.Id, FirstMessage)] = ~input.Id;
        }
        else
        {
            next[step.IsDuplicate ? Duplicates : input.Kind == NodeInputKind.Timer ? Timeouts : Crashes]++;
        }

        return Normalize(next);
    }

    public void Check(int[] state)
    {
        _protocol.Check(ValuesOf(state));
        _guard.Returned();
    }

    public bool IsGoal(int[] state) => _guard.Returned(_protocol.IsGoal(ValuesOf(state)));

    public bool IsValidEnd(int[] state) => _guard.Returned(_protocol.IsValidEnd(ValuesOf(state)));

    // A timer counts even if the bound forbids it to fire.
    public bool HasStep(int[] state)
    {
        for (int node = 0; node < Nodes; node++)
        {
            if (NodeOf(state, node).Timers.Length > 0)
            {
                return true;
            }
        }

        for (int i = state.Length - 1; i >= FirstMessage && state[i] >= 0; i--)
        {
            NodeInput message = _table.Inputs[state[i]];
            NodeState receiver = NodeOf(state, message.Node);
            if (DeclaresEnds || !IsIgnored(receiver, _table.After(receiver, message)))
            {
                return true;
            }
        }

        return false;
    }

    public bool HasUnfollowedTimer(int[] state) => Enumerable.Range(0, Nodes).Select(node => NodeOf(state, node))
        .Any(node => node.Timers.Any(timer => state[Timeouts] >= _bounds?.Timeouts || IsIgnored(node, _table.After(node, timer))));

    public bool AreEqual(int[] first, int[] second) => DigestOf(first).Content == DigestOf(second).Content;

    public ValueDigest DigestOf(int[] state)
    {
        ValueDigest digest = ValueDigest.Of(state[Timeouts]).Then(ValueDigest.Of(state[Crashes])).Then(ValueDigest.Of(state[Duplicates]));
        for (int node = 0; node < Nodes; node++)
        {
            digest = digest.Then(NodeOf(state, node).Key);
        }

        foreach (int number in state.AsSpan(FirstMessage))
        {
            NodeInput message = _table.Inputs[Math.Max(number, ~number)];
            int route = (message.From * NodesMax) + message.Node;
            digest = digest.Plus(message.Key.Then(ValueDigest.Of(number < 0 ? ~route : route)));
        }

        return digest;
    }

    public string LineOf(ProtocolStep step) => step.Input.LineOf(step.IsDuplicate);

    public IEnumerable<string> Describe(int[] state) => Enumerable.Range(0, Nodes).Select(node => $"n{node}: {NodeOf(state, node).Text}");

    public void VerifyStates() => _table.VerifyStates();

    private static bool IsIgnored(NodeState before, NodeResult result) => result.State == before && result.Sent is [];

    private static int NodesOf(Protocol<TState, TMessage> protocol)
    {
        try
        {
            return protocol.Nodes;
        }
        catch (Exception failure)
        {
            throw new UsageException($"Nodes has failed: {failure.Message}", failure);
        }
    }

    /// <summary>Sorts the messages, and keeps each delivered one once, or not at all if no duplicate is left.</summary>
    private int[] Normalize(int[] state)
    {
        state.AsSpan(FirstMessage).Sort();
        bool canDuplicate = _bounds is null || state[Duplicates] < _bounds.Duplicates;
        int length = FirstMessage;
        foreach (int message in state.AsSpan(FirstMessage))
        {
            if (message >= 0 || (canDuplicate && message != state[length - 1]))
            {
                state[length++] = message;
            }
        }

        return length == state.Length ? state : state[..length];
    }

    private NodeState NodeOf(int[] state, int node) => _table.States[state[FirstNode + node]];

    private TState[] ValuesOf(int[] state)
    {
        var values = new TState[Nodes];
        for (int node = 0; node < values.Length; node++)
        {
            values[node] = (TState)NodeOf(state, node).Value!;
        }

        return values;
    }
}
