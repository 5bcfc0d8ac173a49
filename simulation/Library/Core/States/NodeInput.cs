namespace SimGraph.Simulation.States;

internal enum NodeInputKind
{
    Start,
    Message,
    Timer,
    Crash,
}

/// <summary>Something that happens to one node. Equal inputs are one object, so it also stands for a message in transit.</summary>
internal sealed class NodeInput(int id, NodeInputKind kind, int node, int from, object? content, ValueDigest key)
{
    public int Id => id;

    public NodeInputKind Kind => kind;

    public int Node => node;

    /// <summary>The sender of a message.</summary>
    public int From => from;

    /// <summary>The message, or the name of the timer.</summary>
    public object? Content { get; } = content;

    public ValueDigest Key => key;

    /// <summary>The content as it was when the input was made.</summary>
    public required string Text { get; init; }

    /// <summary>The line of a script.</summary>
    public string LineOf(bool isDuplicate = false) => kind switch
    {
        NodeInputKind.Start => $"start n{node}",
        NodeInputKind.Message => $"{(isDuplicate ? "duplicate" : "deliver")} n{from} > n{node} {Text}",
        NodeInputKind.Timer => $"timeout n{node} {Text}",
        _ => $"crash n{node}",
    };
}
