using SimGraph.Query;

namespace SimGraph.Tests.Query.Vectors;

/// <summary>Reference implementations of the distance formulas.</summary>
internal static class PlainDistance
{
    public static double Between(VectorDistance distance, float[] one, float[] other) => distance switch
    {
        VectorDistance.Cosine => 1 - (Dot(one, other) / Math.Sqrt(Dot(one, one) * Dot(other, other))),
        VectorDistance.Euclidean => Math.Sqrt(one.Zip(other, static (a, b) => ((double)a - b) * ((double)a - b)).Sum()),
        _ => -Dot(one, other),
    };

    private static double Dot(float[] one, float[] other) => one.Zip(other, static (a, b) => (double)a * b).Sum();
}
