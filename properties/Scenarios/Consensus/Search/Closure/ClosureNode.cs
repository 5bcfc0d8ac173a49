namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>How a turn ends. In a turn, a node takes any number of inputs and then a Ready, as the real event loop does.</summary>
internal enum TurnEnd
{
    /// <summary>The node writes the Ready, and sends all its messages.</summary>
    Flush,

    /// <summary>The node sends the messages that promise nothing, crashes before its write is durable, and restarts.</summary>
    Crash,
}

/// <summary>A node between two turns, or within one. Its outbox is empty, because the search has already taken the messages.</summary>
/// <param name="Node">Must not be changed.</param>
/// <param name="End">How the present or next turn ends.</param>
/// <param name="Ended">Within a turn, the state that follows if the turn ends now. The history is that of this state.</param>
internal sealed record ClosureNode(CoreNode Node, TurnEnd End = TurnEnd.Flush, int? Ended = null)
{
    public bool IsInTurn => Ended is not null;
}
