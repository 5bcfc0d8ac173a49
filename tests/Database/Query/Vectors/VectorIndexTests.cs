using SimGraph.Query;
using SimGraph.Storage.Graph;
using SimGraph.Tests.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Query.Vectors;

public sealed class VectorIndexTests
{
    private const string Key = "v";
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly VectorIndexOptions Options = new()
    {
        Dimensions = 2,
        Distance = VectorDistance.Euclidean,
        Links = 2,
        EfConstruction = 4,
    };
    private static readonly LabelSet Label = LabelSet.Of("a");

    [Fact]
    public async Task The_index_tracks_every_kind_of_vector_change()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await store.ApplyAsync(
            new GraphCommand([.. Enumerable.Range(0, 8).Select(at => new CreateNode(Label, PropertyMap.Of((Key, At(at)))))]), 1);
        VectorIndex index = await BuildAsync(store);
        Assert.Equal([0, 1, 2, 3, 4, 5, 6, 7], Find(index, 1));

        var command = new GraphCommand(
            new SetNodeProperty(Node(0), Key, At(20)),
            new SetNodeProperty(Node(1), "other", At(30)),
            new RemoveNodeProperty(Node(2), Key),
            new IncrementNodeProperty(Node(2), Key, 1),
            new CompareAndSetNodeProperty(Node(3), Key, At(3), At(21)),
            new CompareAndSetNodeProperty(Node(4), Key, At(4), null),
            new DeleteNode(Node(5)),
            new RemoveNodeProperty(Node(6), "other"),
            new SetNodeProperty(Node(7), Key, PropertyValue.FromVector([float.NaN, 0])),
            new CreateNode(Label, PropertyMap.Of((Key, At(22)))),
            new CreateNode(Label, PropertyMap.Empty),
            new SetNodeProperty(ElementReference.CreatedBy(10), Key, At(23)),
            new CreateNode(Label, PropertyMap.Of((Key, At(24)))),
            new DeleteNode(ElementReference.CreatedBy(12)));
        GraphOutcome outcome = await store.ApplyAsync(command, 2);
        Assert.True(index.TryApply(ChangeNotice.Of(2, command, outcome)));

        VectorIndex built = await BuildAsync(store);
        foreach (VectorIndex one in new[] { index, built })
        {
            Assert.Equal((2ul, 6, 2), (one.Index, one.Count, one.Unfit));
            Assert.Equal([1, 6, 20, 21, 22, 23], Find(one, 2));
        }

        // Changes that the index already contains are ignored.
        Assert.True(
            built.TryApply(ChangeNotice.Of(1, new GraphCommand(new DeleteNode(Node(1))), GraphOutcome.Applied([OperationResult.None]))));
        Assert.True(built.TryApply(ChangeNotice.Missed(1, 2)));
        Assert.Equal([1, 6, 20, 21, 22, 23], Find(built, 2));
        Assert.False(built.TryApply(ChangeNotice.Missed(2, 3)));
    }

    [Fact]
    public async Task A_change_beyond_the_node_limit_is_refused_and_leaves_the_index_unchanged()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await store.ApplyAsync(
            new GraphCommand(
                new CreateNode(Label, PropertyMap.Of((Key, At(1)))),
                new CreateNode(Label, PropertyMap.Of((Key, PropertyValue.From(1L))))), 1);
        await Assert.ThrowsAsync<QueryLimitException>(() => BuildAsync(store, Options with { NodesMax = 1 }));
        VectorIndex index = await BuildAsync(store, Options with { NodesMax = 2 });

        // The first command adds one node and deletes one. The second adds a node, which exceeds the limit.
        var fits = new GraphCommand(new CreateNode(Label, PropertyMap.Of((Key, At(2)))), new DeleteNode(Node(1)));
        Assert.True(index.TryApply(ChangeNotice.Of(2, fits, await store.ApplyAsync(fits, 2))));
        var tooMany = new GraphCommand(new SetNodeProperty(Node(0), Key, At(5)), new CreateNode(Label, PropertyMap.Of((Key, At(3)))));
        ChangeNotice notice = ChangeNotice.Of(3, tooMany, await store.ApplyAsync(tooMany, 3));
        Assert.Throws<QueryLimitException>(() => index.TryApply(notice));
        Assert.Equal([1, 2], Find(index, 2));
    }

    [Theory]
    [InlineData("it has 1 components", 1f)]
    [InlineData("component 1 is NaN", 1f, float.NaN)]
    [InlineData("component 0 is", float.NegativeInfinity, 1f)]
    [InlineData("it has no direction", 0f, -0f)]
    public async Task A_vector_without_a_defined_distance_is_refused_with_the_reason(string why, params float[] vector)
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        VectorIndex index = await BuildAsync(store, Options with { Distance = VectorDistance.Cosine });
        Assert.Contains(why, Assert.Throws<ArgumentException>(() => index.Search(vector, 1, 1, None)).Message, StringComparison.Ordinal);
        Assert.Contains(
            why, Assert.Throws<ArgumentException>(() => index.SearchExactly(vector, 1, None)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Counts_out_of_range_are_refused()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        VectorIndex index = await BuildAsync(store);
        Assert.Throws<ArgumentOutOfRangeException>(() => index.Search([1, 1], 0, 1, None));
        Assert.Throws<ArgumentOutOfRangeException>(() => index.Search([1, 1], 2, 1, None));
        Assert.Throws<ArgumentOutOfRangeException>(() => index.Search([1, 1], 1, VectorIndexOptions.CandidatesMax + 1, None));
        Assert.Throws<ArgumentOutOfRangeException>(() => index.SearchExactly([1, 1], VectorIndexOptions.CandidatesMax + 1, None));
        Assert.Throws<ArgumentOutOfRangeException>(() => (Options with { Dimensions = 0 }).Validate());
        Assert.Throws<ArgumentOutOfRangeException>(() => (Options with { Dimensions = VectorIndexOptions.DimensionsMax + 1 }).Validate());
        Assert.Throws<ArgumentOutOfRangeException>(() => (Options with { Distance = (VectorDistance)3 }).Validate());
        Assert.Throws<ArgumentOutOfRangeException>(() => (Options with { Links = 1 }).Validate());
        Assert.Throws<ArgumentOutOfRangeException>(() => (Options with { EfConstruction = 1 }).Validate());
        Assert.Throws<ArgumentOutOfRangeException>(() => (Options with { NodesMax = 0 }).Validate());
    }

    [Fact]
    public async Task Cancellation_yields_no_partial_result_and_no_partial_index()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        await store.ApplyAsync(
            new GraphCommand([.. Enumerable.Range(0, 50).Select(at => new CreateNode(Label, PropertyMap.Of((Key, At(at)))))]), 1);
        VectorIndex index = await BuildAsync(store);
        var cancelled = new CancellationToken(canceled: true);
        Assert.Throws<OperationCanceledException>(() => index.Search([1, 1], 3, 5, cancelled));
        Assert.Throws<OperationCanceledException>(() => index.Search([1, 1], 3, 100, cancelled));
        Assert.Throws<OperationCanceledException>(() => index.SearchExactly([1, 1], 3, cancelled));
        using var view = new GraphView(store.Store);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => VectorIndex.BuildAsync(view, Key, Options, cancelled));
    }

    private static ElementId Node(int ordinal) => ElementId.Of(1, ordinal);

    private static PropertyValue At(float place) => PropertyValue.FromVector([place, 0]);

    private static async Task<VectorIndex> BuildAsync(StoreUnderTest store, VectorIndexOptions? options = null)
    {
        using var view = new GraphView(store.Store);
        return await VectorIndex.BuildAsync(view, Key, options ?? Options, None);
    }

    /// <summary>Returns the positions of all nodes in the index.</summary>
    private static IEnumerable<double> Find(VectorIndex index, ulong state)
    {
        NearestAnswer answer = index.SearchExactly([-1, 0], 100, None);
        Assert.Equal(state, answer.Index);
        return answer.Nodes.Select(static near => near.Distance - 1);
    }
}
