using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>A node as read from a file.</summary>
/// <param name="Id">The id by which edges refer to the node; null if it has none.</param>
/// <param name="Labels">The node's labels.</param>
/// <param name="Properties">The node's properties.</param>
/// <param name="Line">The one-based line on which the node starts.</param>
internal readonly record struct SourceNode(string? Id, LabelSet Labels, PropertyMap Properties, long Line);
