using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The depth of a traversal and the edges that it follows.</summary>
/// <param name="Depth">Maximum distance from the start; 0 visits only the start.</param>
/// <param name="Direction">The direction in which edges are followed.</param>
/// <param name="Type">Restricts the edges to this type; null allows all types.</param>
public sealed record TraversalOptions(int Depth, EdgeDirection Direction = EdgeDirection.Outgoing, string? Type = null)
{
    public int Depth { get; } = Depth >= 0 ? Depth
        : throw new ArgumentOutOfRangeException(nameof(Depth), Depth, "The depth must not be negative.");
}
