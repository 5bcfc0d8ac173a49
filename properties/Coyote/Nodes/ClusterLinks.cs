namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>Which nodes can send to each other, by their hosts. Its members contain no scheduling point.</summary>
internal sealed class ClusterLinks
{
    /// <summary>The node that neither sends to its peers nor hears them. Clients still reach it.</summary>
    internal string? Isolated { get; set; }

    /// <summary>The node that hears its peers, but cannot send to them.</summary>
    internal string? Muted { get; set; }

    internal bool IsCut(string from, string to) => from == Isolated || to == Isolated || from == Muted;
}
