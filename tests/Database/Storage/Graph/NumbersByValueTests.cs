using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Storage.Graph;

/// <summary>Integers and floating-point numbers in one index are matched and ordered by their exact value.</summary>
public sealed class NumbersByValueTests
{
    private const double TwoTo53 = 9007199254740992.0;
    private const double TwoTo63 = 9223372036854775808.0;

    // In index order. The numbers within one rank are equal, and less than those of the next rank.
    private static readonly PropertyValue[][] Ranks =
    [
        [PropertyValue.From(double.NegativeInfinity)],
        [PropertyValue.From(double.MinValue)],
        [PropertyValue.From(Math.BitDecrement(-TwoTo63))],
        [PropertyValue.From(long.MinValue), PropertyValue.From(-TwoTo63)],
        [PropertyValue.From(long.MinValue + 1)],
        [PropertyValue.From(-1.5)],
        [PropertyValue.From(-1L), PropertyValue.From(-1.0)],
        [PropertyValue.From(-double.Epsilon)],
        [PropertyValue.From(0L), PropertyValue.From(-0.0), PropertyValue.From(0.0)],
        [PropertyValue.From(double.Epsilon)],
        [PropertyValue.From(10L), PropertyValue.From(10.0)],
        [PropertyValue.From(10.5)],
        [PropertyValue.From((long)TwoTo53), PropertyValue.From(TwoTo53)],
        [PropertyValue.From((long)TwoTo53 + 1)],
        [PropertyValue.From((long)TwoTo53 + 2), PropertyValue.From(TwoTo53 + 2)],
        [PropertyValue.From(Math.BitDecrement(TwoTo63))],
        [PropertyValue.From(long.MaxValue)],
        [PropertyValue.From(TwoTo63)],
        [PropertyValue.From(double.PositiveInfinity)],
    ];

    private static readonly PropertyValue[] NaNs =
        [PropertyValue.From(double.NaN), PropertyValue.From(BitConverter.Int64BitsToDouble(0x7FF8_0000_0000_0000))];

    [Fact]
    public void Numbers_of_both_kinds_are_compared_without_rounding()
    {
        for (int left = 0; left < Ranks.Length; left++)
        {
            for (int right = 0; right < Ranks.Length; right++)
            {
                foreach ((PropertyValue one, PropertyValue other) in Ranks[left].SelectMany(
                    one => Ranks[right].Select(other => (one, other))))
                {
                    Assert.Equal(Math.Sign(left.CompareTo(right)), Math.Sign(NumberOrder.CompareValues(one, other)));
                    Assert.Equal(Math.Sign(left.CompareTo(right)), Math.Sign(ExactNumber.Compare(one, other)));
                    Assert.Equal(left == right, PropertyCondition.Exactly(one).IsMetBy(other));
                    Assert.Equal(left > right, PropertyCondition.Between(other, null, includesFrom: false).IsMetBy(one));
                    Assert.Equal(left <= right, PropertyCondition.Between(null, other, includesTo: true).IsMetBy(one));
                }
            }
        }
    }

    [Fact]
    public void NaN_is_found_by_its_bits_and_is_in_no_range()
    {
        Assert.True(PropertyCondition.Exactly(NaNs[0]).IsMetBy(NaNs[0]));
        Assert.False(PropertyCondition.Exactly(NaNs[0]).IsMetBy(NaNs[1]));
        foreach (PropertyValue nan in NaNs)
        {
            Assert.False(PropertyCondition.Between(PropertyValue.From(0L), null).IsMetBy(nan));
            Assert.False(PropertyCondition.Between(null, PropertyValue.From(0L)).IsMetBy(nan));
            Assert.False(PropertyCondition.Between(nan, null).IsMetBy(PropertyValue.From(0L)));
        }
    }

    [Fact]
    public async Task Numbers_of_both_kinds_are_merged_even_when_every_block_is_read_from_disk()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(
            StoreUnderTest.SmallTables with { BlockCacheBytes = 0, YieldBeforeReads = true });
        PropertyValue[] values =
            [.. Enumerable.Range(0, 60).Select(static i => i % 2 == 0 ? PropertyValue.From(i + 0.5) : PropertyValue.From((long)i))];
        var fill = new GraphCommand([
            new DefineIndex(ElementKind.Node, "n"),
            .. values.Select(static value => new CreateNode(LabelSet.Empty, PropertyMap.Of(("n", value))))]);
        GraphState model = new();
        Assert.Equal(model.Apply(fill, 1), await store.ApplyAsync(fill, 1));
        await store.ReopenAsync(flush: true);
        foreach (PropertyValue from in values)
        {
            var query = new FindByProperty(ElementKind.Node, "n", PropertyCondition.Between(from, null));
            Assert.Equal(model.Ask(query), await store.AskAsync(query));
        }
    }

    [Fact, Slow]
    public async Task An_index_finds_the_numbers_between_any_two_bounds_across_pages()
    {
        GraphState model = new();
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        PropertyValue[] ordered = [.. Ranks.SelectMany(static rank => rank)];
        PropertyValue[] stored = [.. NaNs, .. ordered.Reverse(), .. ordered];
        var fill = new GraphCommand([
            new DefineIndex(ElementKind.Node, "n"),
            .. stored.Select(static value => new CreateNode(LabelSet.Empty, PropertyMap.Of(("n", value))))]);
        Assert.True((await store.ApplyAsync(fill, 1)).IsApplied);
        Assert.True(model.Apply(fill, 1).IsApplied);

        PropertyValue?[] bounds = [null, .. ordered, .. NaNs];
        foreach (PropertyValue? from in bounds)
        {
            foreach (PropertyValue? to in bounds.Where(to => from is not null || to is not null))
            {
                await CompareAsync(PropertyCondition.Between(from, to, includesFrom: true, includesTo: false));
                await CompareAsync(PropertyCondition.Between(from, to, includesFrom: false, includesTo: true));
            }

            if (from is { } value)
            {
                await CompareAsync(PropertyCondition.Exactly(value));
            }
        }

        async Task CompareAsync(PropertyCondition condition)
        {
            PropertyPosition? after = null;
            do
            {
                var page = new FindByProperty(ElementKind.Node, "n", condition, after, Limit: 9);
                GraphAnswer expected = model.Ask(page);
                Assert.Equal(expected, await store.AskAsync(page));
                after = ((ElementsAnswer)expected).Next;
            }
            while (after is not null);
        }
    }

    [Fact]
    public async Task Results_are_in_numeric_order_across_pages()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        PropertyValue[] ordered = [.. Ranks.SelectMany(static rank => rank)];
        GraphOutcome outcome = await store.ApplyAsync(
            new GraphCommand([
                .. ordered.Reverse().Select(static value => new CreateNode(LabelSet.Empty, PropertyMap.Of(("n", value)))),
                new DefineIndex(ElementKind.Node, "n")]),
            1);
        List<ElementId> found = [];
        PropertyPosition? after = null;
        do
        {
            var answer = (ElementsAnswer)await store.AskAsync(new FindByProperty(
                ElementKind.Node, "n", PropertyCondition.Between(PropertyValue.From(double.NegativeInfinity), null), after, Limit: 2));
            found.AddRange(answer.Elements);
            after = answer.Next;
        }
        while (after is not null);

        Assert.Equal(outcome.Results[..^1].Reverse().Select(static result => result.Element), found);
    }
}
