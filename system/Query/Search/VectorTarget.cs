using System.Collections.Immutable;

namespace SimGraph.Query;

/// <summary>
/// Sorts results by how near a vector of theirs is to another one. Elements without a vector of the same length are no results.
/// </summary>
/// <param name="Key">The property that has the vectors.</param>
/// <param name="Vector">What they are compared with.</param>
/// <param name="Distance">How.</param>
public sealed record VectorTarget(string Key, ImmutableArray<float> Vector, VectorDistance Distance = VectorDistance.Cosine)
{
    /// <summary>Allows a vector index, which may miss some of the nearest nodes. Needs a limit, and all nodes as the start.</summary>
    public bool IsApproximate { get; init; }

    internal void Validate()
    {
        if (new VectorMeasure(Distance, Vector.Length).FindFault(Vector.AsSpan()) is { } fault)
        {
            throw new ArgumentException($"nothing is near to the vector in 'nearest': {fault}");
        }
    }
}
