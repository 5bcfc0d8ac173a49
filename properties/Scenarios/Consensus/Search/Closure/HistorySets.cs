namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>What the search knows of one history.</summary>
internal sealed class HistorySets(History history)
{
    public History History { get; } = history;

    /// <summary>For each node, the set of the states that it can be in.</summary>
    public PerNode States { get; set; }

    /// <summary>For each node, the set of the messages that can be on their way to it.</summary>
    public PerNode Inboxes { get; set; }

    /// <summary>Whether the sets have grown since the last visit.</summary>
    public bool IsOpen { get; set; }

    /// <summary>The histories from which a step leads here. One may be listed more than once.</summary>
    public List<HistorySets> Before { get; } = [];
}
