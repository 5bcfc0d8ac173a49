using SimGraph.Query;
using Xunit;

namespace SimGraph.Tests.Query.Vectors;

public sealed class VectorMeasureTests
{
    [Theory]
    [InlineData(VectorDistance.Cosine)]
    [InlineData(VectorDistance.Euclidean)]
    [InlineData(VectorDistance.DotProduct)]
    public void Distances_match_the_formulas_for_every_dimension_count(VectorDistance distance)
    {
        var random = new Random(3);
        for (int dimensions = 1; dimensions <= 17; dimensions++)
        {
            float[] one = [.. Enumerable.Range(0, dimensions).Select(_ => random.NextSingle() - 0.5f)];
            float[] other = [.. Enumerable.Range(0, dimensions).Select(_ => random.NextSingle() - 0.5f)];
            Assert.Equal(PlainDistance.Between(distance, one, other), Between(distance, one, other), 1e-12);
        }
    }

    [Theory]
    [InlineData(VectorDistance.Cosine, 2)]
    [InlineData(VectorDistance.Euclidean, 2 * 2 * (double)float.MaxValue)]
    [InlineData(VectorDistance.DotProduct, 4 * (double)float.MaxValue * float.MaxValue)]
    public void The_greatest_components_do_not_overflow(VectorDistance distance, double expected)
    {
        float[] one = [float.MaxValue, float.MaxValue, float.MaxValue, float.MaxValue];
        Assert.Equal(expected, Between(distance, one, [.. one.Select(static component => -component)]));
    }

    [Fact]
    public void The_smallest_components_have_a_direction() =>
        Assert.Equal(1, Between(VectorDistance.Cosine, [float.Epsilon, 0], [0, float.Epsilon]));

    private static double Between(VectorDistance distance, float[] one, float[] other)
    {
        var measure = new VectorMeasure(distance, one.Length);
        return measure.Between(new VectorEntry(one, measure.LengthOf(one), 0), new VectorEntry(other, measure.LengthOf(other), 0));
    }
}
