using FsCheck;
using FsCheck.Fluent;
using SimGraph.Simulation.Disk;

namespace SimGraph.Tests.Simulation.Disk;

/// <summary>
/// A finite list of numbers, generated and shrunk by FsCheck, that drives a property test. After the list is exhausted, every choice is 0.
/// </summary>
internal sealed class DiskChoices(int[] numbers)
{
    private int _at;

    public bool AreLeft => _at < numbers.Length;

    public int Next(int bound) => _at < numbers.Length ? (int)((uint)numbers[_at++] % (uint)bound) : 0;

    /// <summary>Returns a pseudo-random chooser that is seeded from one choice and is never exhausted.</summary>
    public DiskChooser Chooser()
    {
        ulong state = (ulong)Next(int.MaxValue);
        return (_, bound) =>
        {
            state = (state * 6_364_136_223_846_793_005) + 1_442_695_040_888_963_407;
            return (uint)((state >> 33) % bound);
        };
    }

    public byte[] Bytes(int count)
    {
        byte[] bytes = new byte[count];
        bytes.AsSpan().Fill((byte)(1 + Next(255)));
        return bytes;
    }

    public static void Check(int tests, int sizeMax, Action<DiskChoices> property)
    {
        Arbitrary<int[]> numbers = Arb.From(Gen.Choose(0, int.MaxValue - 1).ArrayOf(), ArbMap.Default.ArbFor<int[]>().Shrinker);
        FsCheck.Check.One(
            TestSeed.Config.WithMaxTest(tests).WithEndSize(sizeMax),
            Prop.ForAll(numbers, array => property(new DiskChoices(array))));
    }
}
