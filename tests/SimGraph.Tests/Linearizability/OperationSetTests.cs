using SimGraph.Simulation.Linearizability.Search;
using Xunit;

namespace SimGraph.Tests.Linearizability;

public sealed class OperationSetTests
{
    private const int Pending = 70;
    private const int Answered = 400;

    [Theory]
    [InlineData(0)]
    [InlineData(Pending)]
    public void The_compact_form_is_equal_only_for_equal_sets(int pending)
    {
        var random = new Random(1);
        var set = new OperationSet(pending, Answered);
        var bits = new SortedSet<int>();
        var setOf = new Dictionary<string, string>();
        var keptOf = new Dictionary<string, string>();
        for (int step = 0; step < 20_000; step++)
        {
            // A search moves forward and backward and rarely leaves gaps: most operations before a moving position are in the set, and most
            // after it are not.
            int place = (int)((1 + Math.Sin(step / 900.0)) * Answered / 2);
            int answered = set.FirstAnswered + Math.Clamp(place + random.Next(-6, 6), 0, Answered - 1);
            int bit = pending > 0 && random.Next(20) == 0 ? random.Next(pending) : answered;
            bool isWanted = bit < set.FirstAnswered ? !bits.Contains(bit) : bit - set.FirstAnswered < place;
            if (isWanted != bits.Contains(bit))
            {
                set.Flip(bit);
                _ = isWanted ? bits.Add(bit) : bits.Remove(bit);
            }

            string kept = $"{string.Join(' ', set.Core(out int first).ToArray())} from {first}";
            string all = string.Join(' ', bits);
            Assert.Equal(all, setOf.TryGetValue(kept, out string? other) ? other : setOf[kept] = all);
            Assert.Equal(kept, keptOf.TryGetValue(all, out string? before) ? before : keptOf[all] = kept);
        }

        Assert.InRange(setOf.Count, 1000, 20_000);
    }
}
