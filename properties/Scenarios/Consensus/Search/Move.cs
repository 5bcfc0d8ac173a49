namespace SimGraph.Properties.Consensus.Search;

internal enum MoveKind
{
    Timeout,
    Write,
    Read,
    Crash,
    Receive,
}

/// <summary>An event at a node, together with all the work that it causes there.</summary>
/// <param name="Kind">The kind of event.</param>
/// <param name="Index">The index of the node, or of the message in transit.</param>
internal readonly record struct Move(MoveKind Kind, int Index);
