namespace SimGraph.Simulation.States;

/// <summary>
/// Nodes that exchange messages, for <c>simgraph states</c> and <see cref="StateTest"/>. The search tries every order and loss of the
/// messages, with every moment for timeouts, crashes and duplicates within the bounds.
/// </summary>
/// <remarks>
/// States and messages are compared by their fields, and collections by their items, so they need no equality of their own. A handler
/// returns the next state, which may be the object that it has received and changed. It must depend only on its arguments, and change
/// neither a message nor anything outside its state. An exception is a violation.
/// </remarks>
/// <typeparam name="TState">The state of one node. Nodes with different roles derive from a common record.</typeparam>
/// <typeparam name="TMessage">A message, or the common record of all messages.</typeparam>
public abstract class Protocol<TState, TMessage>
{
    /// <summary>The number of nodes. Their ids begin at 0.</summary>
    public abstract int Nodes { get; }

    /// <summary>The most timers that fire in one execution, on all nodes together. Default 2.</summary>
    public int Timeouts { get; init => field = Bound(value, nameof(Timeouts)); } = 2;

    /// <summary>The most crashes in one execution, each with a restart. Default 1.</summary>
    public int Crashes { get; init => field = Bound(value, nameof(Crashes)); } = 1;

    /// <summary>The most additional deliveries of messages in one execution. Default 1.</summary>
    public int Duplicates { get; init => field = Bound(value, nameof(Duplicates)); } = 1;

    /// <summary>Returns the first state of a node.</summary>
    public abstract TState OnStart(ProtocolNode<TMessage> node);

    /// <summary>Handles a message of the node with the id <paramref name="from"/>.</summary>
    public abstract TState OnMessage(ProtocolNode<TMessage> node, TState state, int from, TMessage message);

    /// <summary>Handles a timer that the node has set. It fires once, unless it is set again.</summary>
    public virtual TState OnTimer(ProtocolNode<TMessage> node, TState state, string timer) =>
        throw new UsageException($"a node sets the timer '{timer}', but the protocol does not override {nameof(OnTimer)}");

    /// <summary>Returns what survives a crash: the durable part of <paramref name="state"/>. The node has lost its timers.</summary>
    public abstract TState OnRestart(ProtocolNode<TMessage> node, TState state);

    /// <summary>Throws if the nodes violate an invariant. Use <see cref="Runtime.Invariant.Check"/> or any assertion.</summary>
    /// <param name="nodes">The state of each node, by its id.</param>
    public abstract void Check(IReadOnlyList<TState> nodes);

    /// <summary>Whether the nodes have done something useful, such as a commit. A search that never sees that is inconclusive.</summary>
    /// <param name="nodes">The state of each node, by its id.</param>
    public abstract bool IsGoal(IReadOnlyList<TState> nodes);

    /// <summary>
    /// Whether the nodes may stay like this, with every message delivered and no timer set. If you override this, any other such state is a
    /// deadlock.
    /// </summary>
    /// <param name="nodes">The state of each node, by its id.</param>
    public virtual bool IsValidEnd(IReadOnlyList<TState> nodes) => true;

    private static int Bound(int value, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(value, name);
        return value;
    }
}
