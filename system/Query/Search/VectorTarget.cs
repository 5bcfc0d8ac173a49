using System.Collections.Immutable;

namespace SimGraph.Query;

/// <summary>
/// Sorts results by the distance of a vector property from a target vector. Elements without a vector of the same length are excluded.
/// </summary>
/// <param name="Key">The property that holds the vectors.</param>
/// <param name="Vector">The target vector.</param>
/// <param name="Distance">The distance metric.</param>
public sealed record VectorTarget(string Key, ImmutableArray<float> Vector, VectorDistance Distance = VectorDistance.Cosine)
{
    /// <summary>Allows a vector index, which may miss some of the nearest nodes. Needs a limit, and all nodes as the start.</summary>
    public bool IsApproximate { get; init; }

    internal void Validate()
    {
        if (new VectorMeasure(Distance, Vector.Length).FindFault(Vector.AsSpan()) is { } fault)
        {
            throw new ArgumentException($"invalid vector in 'nearest': {fault}");
        }
    }
}
