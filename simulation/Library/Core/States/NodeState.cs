namespace SimGraph.Simulation.States;

/// <summary>A state of one node, with its timers. Equal states are one object.</summary>
internal sealed class NodeState(int id, object? value, ValueDigest key, NodeState? before, NodeInput cause)
{
    public int Id => id;

    /// <summary>The user's object. Only the invariant and the goal get it.</summary>
    public object? Value => value;

    /// <summary>Covers the value and the timers.</summary>
    public ValueDigest Key => key;

    /// <summary>The state from which <see cref="Cause"/> has first led to this one; null after the start.</summary>
    public NodeState? Before => before;

    public NodeInput Cause => cause;

    public required NodeInput[] Timers { get; init; }

    public required string TimersText { get; init; }

    /// <summary>By the id of the input.</summary>
    public Dictionary<int, NodeResult> Results { get; } = [];

    public string Text => ValueText.Of(value) + (Timers is [] ? string.Empty : $", timers {TimersText}");
}

/// <summary>What an input does.</summary>
/// <param name="State">The node's next state.</param>
/// <param name="Sent">The ids of the messages that it sends, in ascending order.</param>
internal sealed record NodeResult(NodeState State, int[] Sent);
