using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Collections.Specialized;
using System.Xml;
using SimGraph.Simulation;
using SimGraph.Simulation.States;
using Xunit;

namespace SimGraph.Tests.States;

public sealed class ValueTests
{
    [Fact]
    public void Values_are_equal_only_if_their_content_is()
    {
        static object?[] Values() =>
        [
            null, "null", 1, 1L, "1", new[] { 1, 2 }, new[] { 2, 1 }, new List<int> { 1, 2 }, new[] { "a\", \"b" }, new[] { "a", "b" },
            ImmutableArray.Create(1), ImmutableArray<int>.Empty, default(ImmutableArray<int>), ImmutableHashSet.Create(1, 2),
            new HashSet<int> { 1, 2 }, new HashSet<int> { 0, 3 }, new Dictionary<int, int[]> { [1] = [2] },
            new Dictionary<int, int[]> { [1] = [3] }, new ReadOnlyMemory<byte>([1]), new ReadOnlyMemory<byte>([2]), (1, 2), (2, 1),
            new DateTimeOffset(1, TimeSpan.Zero), new DateTimeOffset(2, TimeSpan.Zero), new Log(1) { 1 }, new Log(2) { 1 }, new Log(1),
            new Loop(1), new Loop(2), new PriorityQueue<int, int>([(1, 2)]), new PriorityQueue<int, int>([(1, 3)]),
            new NameValueCollection { ["a"] = "1" }, new NameValueCollection { ["a"] = "2" }, Xml("<a b='1'/>"), Xml("<a b='2'/>"),
            new HashSet<string>(), new HashSet<string>(StringComparer.OrdinalIgnoreCase), Array.CreateInstance(typeof(int), 2, 3),
            Array.CreateInstance(typeof(int), 3, 2), new OrderedDictionary<int, int> { [1] = 0, [2] = 0 },
            new OrderedDictionary<int, int> { [2] = 0, [1] = 0 }, new List<int> { 1 }.AsReadOnly(), new List<int> { 2 }.AsReadOnly(),
            Numbers(2), Numbers(3), 0.5, 0.25, 1UL << 40, 1UL << 8, new[] { new[] { 1 }, [] }, new[] { [], new[] { 1 } },
            .. from sequence in (IEnumerable<int>[])[Numbers(4), Numbers(5).Select(static one => one / 9), new List<int> { 7, 7, 7 }]
               from steps in Enumerable.Range(1, 3)
               select Advanced(sequence, steps),
            Advanced(Numbers(4), 0), new ArraySegment<byte>(new byte[2], 0, 1), new ArraySegment<byte>(new byte[2], 1, 1),
            new Memory<byte>(new byte[2], 0, 1), new Memory<byte>(new byte[2], 1, 1), new byte[2], new short[1], new byte[1],
        ];

        ulong[] hashes = Array.ConvertAll(Values(), static value => ValueHasher.Of(value).Content);
        Assert.Distinct(hashes);
        Assert.Equal(hashes, Values().Select(static value => ValueHasher.Of(value).Content));
    }

    [Fact]
    public void Objects_without_an_equality_are_told_apart_by_what_they_share()
    {
        var head = new Loop(1);

        Assert.NotEqual(ValueHasher.Of((head, head)), ValueHasher.Of((head, new Loop(1))));
        Assert.Equal(ValueHasher.Of((head, new Loop(1))), ValueHasher.Of((new Loop(1), head)));
    }

    [Fact]
    public void A_frozen_set_keeps_the_text_of_earlier_scripts() => Assert.Equal("[2, 10]", ValueText.Of(FrozenSet.Create(2, 10)));

    [Fact]
    public void Sets_and_dictionaries_are_equal_in_any_order()
    {
        static object[] Sets(int[] items) =>
        [
            items.ToHashSet(), items.ToDictionary(static item => item), items.ToFrozenSet(), items.ToFrozenDictionary(static item => item),
            items.ToImmutableHashSet(), new ConcurrentBag<int>(items), items.ToDictionary(static item => item).AsReadOnly(),
            items.ToDictionary(static item => item).Keys, new System.Collections.Hashtable(items.ToDictionary(static item => item)),
            new[] { items.ToHashSet() }.ToHashSet(),
        ];

        Assert.Equal(
            Sets([1, 2, 3]).Select(static set => ValueHasher.OfMutable(set).Content),
            Sets([3, 1, 2]).Select(static set => ValueHasher.OfMutable(set).Content));
    }

    [Fact]
    public void A_sequence_is_the_same_after_it_has_been_read()
    {
        IEnumerable<int>[] sequences = [Numbers(3), Numbers(3).Where(static number => number > 0)];
        ValueDigest before = ValueHasher.OfMutable(sequences);
        Assert.Equal([0, 1], sequences.Select(Enumerable.First));
        Assert.Equal(before, ValueHasher.OfMutable(sequences));
    }

    [Fact]
    public void A_value_whose_content_is_out_of_reach_is_refused()
    {
        List<int> source = [];
        using var local = new ThreadLocal<int>();
        object[] values =
        [
            new WeakReference(source), new AsyncLocal<int>(), local, (nint)8, Numbers(int.MaxValue),
            (source, source.Where(static number => number > 0)),
        ];

        Assert.All(
            values, static value => Assert.Contains("compar", Assert.Throws<UsageException>(() => ValueHasher.OfMutable(value)).Message));
    }

    [Fact]
    public void The_text_of_a_set_does_not_depend_on_the_process() =>
        Assert.Equal("[\"a\", \"b\", \"c\", \"d\", \"e\"]", ValueText.Of(ImmutableHashSet.Create("e", "b", "a", "d", "c")));

    private static IEnumerable<int> Numbers(int count)
    {
        for (int number = 0; number < count; number++)
        {
            yield return number;
        }
    }

    private static IEnumerator<int> Advanced(IEnumerable<int> sequence, int steps)
    {
        IEnumerator<int> position = sequence.GetEnumerator();
        for (int step = 0; step < steps; step++)
        {
            position.MoveNext();
        }

        return position;
    }

    private static XmlDocument Xml(string text)
    {
        var document = new XmlDocument();
        document.LoadXml(text);
        return document;
    }

    private sealed class Log(int term) : List<int>
    {
        public int Term => term;
    }

    private sealed class Loop
    {
        public Loop(int number) => (Number, Next) = (number, () => Number);

        public int Number { get; }

        public Func<int> Next { get; }
    }
}
