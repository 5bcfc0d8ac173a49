using SimGraph.Query;

namespace SimGraph.Properties.Queries.Searches;

/// <summary>The metrics of vectors, by their definitions.</summary>
internal static class ModelVectors
{
    public static double Distance(IReadOnlyList<float> one, IReadOnlyList<float> other, VectorDistance metric) => metric switch
    {
        VectorDistance.DotProduct => -Product(one, other),
        VectorDistance.Cosine => 1 - (Product(one, other) / Math.Sqrt(Product(one, one) * Product(other, other))),
        _ => Math.Sqrt(one.Zip(other, static (left, right) => Math.Pow((double)left - right, 2)).Sum()),
    };

    private static double Product(IReadOnlyList<float> one, IReadOnlyList<float> other) =>
        one.Zip(other, static (left, right) => (double)left * right).Sum();
}
