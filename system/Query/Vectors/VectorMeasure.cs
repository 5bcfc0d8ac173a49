// Distances must be bit-identical on every machine, because they determine the links of an index and therefore the search results. That
// rules out TensorPrimitives, whose summation order depends on the SIMD register width. This code always keeps four partial sums. They are
// 64-bit, so the product of two finite components is exact and cannot overflow.

using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace SimGraph.Query;

/// <summary>Measures distances between vectors of one length. Thread-safe.</summary>
internal sealed class VectorMeasure(VectorDistance distance, int dimensions)
{
    /// <summary>Returns the reason why a vector is invalid, or null if it is valid.</summary>
    public string? FindFault(ReadOnlySpan<float> vector)
    {
        if (vector.Length != dimensions)
        {
            return $"it has {vector.Length} components, but the index has {dimensions} dimensions";
        }

        for (int i = 0; i < vector.Length; i++)
        {
            if (!float.IsFinite(vector[i]))
            {
                return $"component {i} is {vector[i]}, which is not finite";
            }
        }

        return distance == VectorDistance.Cosine && !vector.ContainsAnyExcept(0f) ? "all its components are zero: it has no direction"
            : null;
    }

    /// <summary>Computes the norm that <see cref="Between"/> needs; 0 if the metric does not use it.</summary>
    public double LengthOf(ReadOnlySpan<float> vector) => distance == VectorDistance.Cosine ? Math.Sqrt(Dot(vector, vector)) : 0;

    /// <summary>The distance between two valid vectors.</summary>
    public double Between(VectorEntry one, VectorEntry other) => distance switch
    {
        VectorDistance.Cosine => Math.Clamp(1 - (Dot(one.Vector, other.Vector) / (one.Length * other.Length)), 0, 2),
        VectorDistance.Euclidean => Math.Sqrt(SquaredDifference(one.Vector, other.Vector)),
        _ => -Dot(one.Vector, other.Vector),
    };

    private static double Dot(ReadOnlySpan<float> one, ReadOnlySpan<float> other)
    {
        ReadOnlySpan<Vector128<float>> fours = MemoryMarshal.Cast<float, Vector128<float>>(one);
        ReadOnlySpan<Vector128<float>> otherFours = MemoryMarshal.Cast<float, Vector128<float>>(other);
        Vector128<double> lower = default;
        Vector128<double> upper = default;
        for (int i = 0; i < fours.Length; i++)
        {
            lower += Vector128.WidenLower(fours[i]) * Vector128.WidenLower(otherFours[i]);
            upper += Vector128.WidenUpper(fours[i]) * Vector128.WidenUpper(otherFours[i]);
        }

        double sum = Add(lower, upper);
        for (int i = fours.Length * Vector128<float>.Count; i < one.Length; i++)
        {
            sum += (double)one[i] * other[i];
        }

        return sum;
    }

    private static double SquaredDifference(ReadOnlySpan<float> one, ReadOnlySpan<float> other)
    {
        ReadOnlySpan<Vector128<float>> fours = MemoryMarshal.Cast<float, Vector128<float>>(one);
        ReadOnlySpan<Vector128<float>> otherFours = MemoryMarshal.Cast<float, Vector128<float>>(other);
        Vector128<double> lower = default;
        Vector128<double> upper = default;
        for (int i = 0; i < fours.Length; i++)
        {
            Vector128<double> lowerDifference = Vector128.WidenLower(fours[i]) - Vector128.WidenLower(otherFours[i]);
            Vector128<double> upperDifference = Vector128.WidenUpper(fours[i]) - Vector128.WidenUpper(otherFours[i]);
            lower += lowerDifference * lowerDifference;
            upper += upperDifference * upperDifference;
        }

        double sum = Add(lower, upper);
        for (int i = fours.Length * Vector128<float>.Count; i < one.Length; i++)
        {
            double difference = (double)one[i] - other[i];
            sum += difference * difference;
        }

        return sum;
    }

    private static double Add(Vector128<double> lower, Vector128<double> upper) => (lower[0] + lower[1]) + (upper[0] + upper[1]);
}
