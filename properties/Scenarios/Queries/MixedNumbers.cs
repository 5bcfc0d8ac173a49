using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>Integers and floating point numbers that are equal by value, or only after rounding.</summary>
internal static class MixedNumbers
{
    private const long TwoTo53 = 1L << 53;

    public static PropertyValue Draw(Func<int, int> next) => next(10) switch
    {
        0 => PropertyValue.From(TwoTo53 + next(2)),
        1 => PropertyValue.From((double)TwoTo53),
        < 6 => PropertyValue.From(next(8) - 1L),
        _ => PropertyValue.From((next(16) - 2) / 2.0),
    };
}
