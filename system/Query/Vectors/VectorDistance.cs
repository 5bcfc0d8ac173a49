namespace SimGraph.Query;

/// <summary>A distance metric for vectors; smaller means nearer.</summary>
public enum VectorDistance
{
    /// <summary>1 minus the cosine of the angle, from 0 to 2; lengths are ignored. A zero vector has no direction and is refused.</summary>
    Cosine,

    /// <summary>The length of the difference between the vectors.</summary>
    Euclidean,

    /// <summary>The negated dot product, so that the greatest product is nearest.</summary>
    DotProduct,
}
