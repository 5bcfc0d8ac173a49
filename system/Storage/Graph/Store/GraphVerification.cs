using System.Collections.Immutable;

namespace SimGraph.Storage.Graph;

/// <summary>The result of <see cref="GraphStore.VerifyAsync"/>.</summary>
/// <param name="Nodes">Nodes that were read.</param>
/// <param name="Edges">Edges that were read.</param>
/// <param name="Digest">The digest computed from the scan.</param>
/// <param name="Problems">The first problems found; empty if there are none.</param>
public sealed record GraphVerification(long Nodes, long Edges, UInt128 Digest, ImmutableArray<string> Problems)
{
    public bool IsSound => Problems.IsEmpty;
}
