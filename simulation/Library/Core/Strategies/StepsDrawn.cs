namespace SimGraph.Simulation.Strategies;

/// <summary>Draws step numbers uniformly for a run that has not started yet.</summary>
internal static class StepsDrawn
{
    /// <summary>Draws step numbers below the expected length, possibly with duplicates; none if that length is 0.</summary>
    public static long[] Draw(Func<uint, uint> draw, int count, long stepsExpected)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        ArgumentOutOfRangeException.ThrowIfNegative(stepsExpected);
        if (stepsExpected == 0)
        {
            return [];
        }

        uint bound = (uint)Math.Min(stepsExpected, uint.MaxValue);
        long[] steps = new long[count];
        for (int i = 0; i < count; i++)
        {
            steps[i] = draw(bound);
        }

        return steps;
    }
}
