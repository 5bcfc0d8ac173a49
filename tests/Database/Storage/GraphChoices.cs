using FsCheck;
using FsCheck.Fluent;

namespace SimGraph.Tests.Storage;

/// <summary>
/// A finite list of numbers that drives all random choices of a test; FsCheck shrinks the list. Past its end every choice is 0.
/// </summary>
internal sealed class GraphChoices(int[] numbers)
{
    private int _at;

    public bool AreLeft => _at < numbers.Length;

    public int Next(int bound) => _at < numbers.Length ? (int)((uint)numbers[_at++] % (uint)bound) : 0;

    public static void CheckAsync(int tests, int sizeMax, Func<GraphChoices, Task> property)
    {
        Arbitrary<int[]> numbers = Arb.From(
            Gen.Choose(0, int.MaxValue - 1).ArrayOf(), ArbMap.Default.ArbFor<int[]>().Shrinker);
        FsCheck.Check.One(
            TestSeed.Config.WithMaxTest(tests).WithEndSize(sizeMax),
            Prop.ForAll(numbers, array => property(new GraphChoices(array))));
    }

    public static void Check(int tests, int sizeMax, Action<GraphChoices> property)
    {
        Arbitrary<int[]> numbers = Arb.From(
            Gen.Choose(0, int.MaxValue - 1).ArrayOf(), ArbMap.Default.ArbFor<int[]>().Shrinker);
        FsCheck.Check.One(
            TestSeed.Config.WithMaxTest(tests).WithEndSize(sizeMax),
            Prop.ForAll(numbers, array => property(new GraphChoices(array))));
    }
}
