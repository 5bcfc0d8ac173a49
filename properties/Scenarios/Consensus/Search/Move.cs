namespace SimGraph.Properties.Consensus.Search;

internal enum MoveKind
{
    Timeout,
    Write,
    Read,
    Crash,
    Receive,
}

/// <summary>An event at a node, with all the work that follows from it there.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Index">Of the node, or of the message in transit.</param>
internal readonly record struct Move(MoveKind Kind, int Index);
