using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>An edge as read from a file.</summary>
/// <param name="From">The id of the source node.</param>
/// <param name="To">The id of the target node.</param>
/// <param name="Type">The edge type.</param>
/// <param name="Properties">The edge's properties.</param>
/// <param name="Line">The one-based line on which the edge starts.</param>
/// <param name="IsUndirected">Whether the edge stands for one in each direction.</param>
internal readonly record struct SourceEdge(
    string From, string To, string Type, PropertyMap Properties, long Line, bool IsUndirected = false);
