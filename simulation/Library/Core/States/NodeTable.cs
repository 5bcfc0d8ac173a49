// Numbers the states and inputs of single nodes, and remembers what each input does in each state. A cluster has millions of states, but
// its nodes have few, so the user's handlers run rarely and can be checked thoroughly.
//
// A handler never gets a stored state. It gets a new one, which is made by repeating the node's earlier inputs from its start. So a state
// may be any object, and a handler may change it. Each step runs twice in this way, which shows whether it is deterministic.

namespace SimGraph.Simulation.States;

internal sealed class NodeTable<TState, TMessage>(Protocol<TState, TMessage> protocol, int nodes, ModelGuard guard)
{
    private readonly Dictionary<(int Node, ValueDigest Key), NodeState> _stateByKey = [];
    private readonly Dictionary<(NodeInputKind Kind, int Node, int From, ValueDigest Key), NodeInput> _inputByKey = [];

    public List<NodeState> States { get; } = [];

    public List<NodeInput> Inputs { get; } = [];

    public NodeInput InputOf(NodeInputKind kind, int node, int from = 0, object? content = null)
    {
        ValueDigest key = ValueHasher.Of(content);
        if (!_inputByKey.TryGetValue((kind, node, from, key), out NodeInput? input))
        {
            // Two enums may have a member of the same name, and a script must tell them apart.
            string type = content is Enum && content.GetType() != typeof(TMessage) ? $"{content.GetType().Name}." : string.Empty;
            input = new NodeInput(Inputs.Count, kind, node, from, content, key) { Text = type + ValueText.Of(content) };
            _inputByKey[(kind, node, from, key)] = input;
            Inputs.Add(input);
        }

        return input;
    }

    public NodeResult Start(int node) => RunTwice(before: null, InputOf(NodeInputKind.Start, node));

    public NodeResult After(NodeState state, NodeInput input)
    {
        if (!state.Results.TryGetValue(input.Id, out NodeResult? result))
        {
            state.Results[input.Id] = result = RunTwice(state, input);
        }

        return result;
    }

    /// <exception cref="ImpureStepException">A stored state has changed.</exception>
    public void VerifyStates()
    {
        if (States.Find(static state => KeyOf(state.Value, state.TimersText) != state.Key) is { } changed)
        {
            throw new ImpureStepException(
                $"a state has changed after its step, to {ValueText.Of(changed.Value)}. Check and IsGoal must only read their argument, "
                    + "and states must not share an object that changes, such as one in a static field.");
        }
    }

    private static ValueDigest KeyOf(object? value, string timers) => ValueHasher.OfMutable(value).Then(ValueDigest.Of(timers));

    private static void RequireUnchanged(NodeInput input, object? message)
    {
        if (input.Kind == NodeInputKind.Message && ValueHasher.Of(message) != input.Key)
        {
            throw new ImpureStepException(
                $"a handler has changed a message after it was sent, from {input.Text} to {ValueText.Of(message)}. "
                    + "Copy a collection when it passes between a state and a message, or use an immutable one.");
        }
    }

    private NodeResult RunTwice(NodeState? before, NodeInput input)
    {
        NodeResult first = Run(before, input);
        NodeResult second = Run(before, input);
        return first.State == second.State && first.Sent.SequenceEqual(second.Sent)
            ? first
            : throw ImpureStepException.OfDifference($"the step '{input.LineOf()}'", TextOf(first), TextOf(second));
    }

    private string TextOf(NodeResult result) =>
        result.State.Text + string.Concat(result.Sent.Select(id => $"; sends {Inputs[id].Text} to n{Inputs[id].Node}"));

    private NodeResult Run(NodeState? before, NodeInput input)
    {
        var earlier = new Stack<NodeInput>();
        for (NodeState? state = before; state is not null; state = state.Before)
        {
            earlier.Push(state.Cause);
        }

        var node = new ProtocolNode<TMessage>(input.Node, nodes);
        TState value = earlier.Aggregate(default(TState)!, (state, past) => guard.Returned(Handle(node, state, past)));
        if (before is not null && KeyOf(value, ValueText.Of(node.Timers)) != before.Key)
        {
            throw ImpureStepException.OfDifference(
                $"the step '{before.Cause.LineOf()}'", before.Text, StateOf(value, node, before.Before, before.Cause).Text);
        }

        List<(NodeInput Known, TMessage Message)> sent = [];
        node.OnSend = (to, message) => sent.Add((InputOf(NodeInputKind.Message, to, node.Id, message), message));
        value = guard.Returned(Handle(node, value, input));
        node.OnSend = null;
        foreach (NodeInput received in earlier.Append(input))
        {
            RequireUnchanged(received, received.Content);
        }

        sent.ForEach(static one => RequireUnchanged(one.Known, one.Message));
        return new NodeResult(StateOf(value, node, before, input), [.. sent.Select(static one => one.Known.Id).Order()]);
    }

    private TState Handle(ProtocolNode<TMessage> node, TState state, NodeInput input)
    {
        switch (input.Kind)
        {
            case NodeInputKind.Start:
                return protocol.OnStart(node);
            case NodeInputKind.Message:
                return protocol.OnMessage(node, state, input.From, (TMessage)input.Content!);
            case NodeInputKind.Timer:
                node.Timers.Remove((string)input.Content!);
                return protocol.OnTimer(node, state, (string)input.Content!);
            default:
                node.Timers.Clear();
                return protocol.OnRestart(node, state);
        }
    }

    private NodeState StateOf(TState value, ProtocolNode<TMessage> node, NodeState? before, NodeInput cause)
    {
        string timers = ValueText.Of(node.Timers);
        ValueDigest key = KeyOf(value, timers);
        if (!_stateByKey.TryGetValue((node.Id, key), out NodeState? state))
        {
            _stateByKey[(node.Id, key)] = state = new NodeState(States.Count, value, key, before, cause)
            {
                Timers = [.. node.Timers.Select(timer => InputOf(NodeInputKind.Timer, node.Id, content: timer))],
                TimersText = timers,
            };
            States.Add(state);
        }

        return state;
    }
}
