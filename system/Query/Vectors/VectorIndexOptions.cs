using SimGraph.Storage.Graph;

namespace SimGraph.Query;

/// <summary>The dimensions, metric and link parameters of a <see cref="VectorIndex"/>.</summary>
public sealed record VectorIndexOptions
{
    /// <summary>The most dimensions that a vector property can have.</summary>
    public const int DimensionsMax = GraphLimits.ValueBytesMax / sizeof(float);

    /// <summary>The maximum number of results, and of candidates that a search keeps.</summary>
    public const int CandidatesMax = 16_384;

    /// <summary>The number of components in each vector.</summary>
    public required int Dimensions { get; init; }

    /// <summary>The distance metric. Default cosine.</summary>
    public VectorDistance Distance { get; init; } = VectorDistance.Cosine;

    /// <summary>
    /// Links created for a new entry on each layer (M in the paper); the lowest layer holds twice as many. More links improve recall but
    /// cost memory and time. Default 16.
    /// </summary>
    public int Links { get; init; } = 16;

    /// <summary>
    /// The number of candidates from which the links of a new entry are chosen (efConstruction in the paper). Default 200.
    /// </summary>
    public int EfConstruction { get; init; } = 200;

    /// <summary>The maximum number of nodes with the property. Default 1 million.</summary>
    public int NodesMax { get; init; } = 1_000_000;

    /// <summary>Hashed with a node's id to choose its number of layers. Default 0.</summary>
    public long Seed { get; init; }

    /// <summary>Checks the ranges.</summary>
    /// <exception cref="ArgumentOutOfRangeException">A value is out of its range.</exception>
    public void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(Dimensions, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Dimensions, DimensionsMax);
        ArgumentOutOfRangeException.ThrowIfGreaterThan((int)Distance, (int)VectorDistance.DotProduct, nameof(Distance));
        ArgumentOutOfRangeException.ThrowIfNegative((int)Distance, nameof(Distance));
        ArgumentOutOfRangeException.ThrowIfLessThan(Links, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(Links, 128);
        ArgumentOutOfRangeException.ThrowIfLessThan(EfConstruction, Links);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(EfConstruction, CandidatesMax);
        ArgumentOutOfRangeException.ThrowIfLessThan(NodesMax, 1);
    }
}
