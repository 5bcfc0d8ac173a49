namespace SimGraph.Simulation.States;

/// <summary>The network and the timers of one node of a <see cref="Protocol{TState, TMessage}"/>. A state may keep this object.</summary>
/// <typeparam name="TMessage">A message of the protocol.</typeparam>
public sealed class ProtocolNode<TMessage>
{
    private readonly int _nodes;

    internal ProtocolNode(int id, int nodes) => (Id, _nodes) = (id, nodes);

    /// <summary>The id of this node, from 0.</summary>
    public int Id { get; }

    internal SortedSet<string> Timers { get; } = new(StringComparer.Ordinal);

    /// <summary>Null while earlier steps are repeated, whose messages are already known.</summary>
    internal Action<int, TMessage>? OnSend { get; set; }

    /// <summary>Sends a message to the node with the id <paramref name="to"/>. One to this node takes the network too.</summary>
    public void Send(int to, TMessage message)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(to);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(to, _nodes);
        OnSend?.Invoke(to, message);
    }

    /// <summary>Sets a timer, unless it is set. It has no duration, and can fire at any moment.</summary>
    public void SetTimer(string timer)
    {
        ArgumentException.ThrowIfNullOrEmpty(timer);
        Timers.Add(timer);
    }

    /// <summary>Cancels a timer, if it is set.</summary>
    public void CancelTimer(string timer)
    {
        ArgumentException.ThrowIfNullOrEmpty(timer);
        Timers.Remove(timer);
    }
}
