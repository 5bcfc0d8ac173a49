using SimGraph.Properties.Storage.Graph;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Storage.Graph;

public sealed class GraphStoreModelTests
{
    [Fact]
    public void The_store_matches_the_model_through_flushes_compactions_and_restarts()
    {
        Dictionary<GraphError, int> outcomes = [];
        GraphChoices.CheckAsync(tests: 200, sizeMax: 1500, async choices =>
        {
            GraphState state = new();
            await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
            for (ulong index = 1; choices.AreLeft; index++)
            {
                ElementId[] nodes = [.. state.ListNodes().Select(node => node.Id)];
                ElementId[] edges = [.. state.ListEdges().Select(edge => edge.Id)];
                GraphCommand command = GraphScript.Command(choices, nodes, edges);
                GraphOutcome outcome = await store.ApplyAsync(command, index);
                Assert.Equal(state.Apply(command, index), outcome);
                outcomes[outcome.Error] = outcomes.GetValueOrDefault(outcome.Error) + 1;
                await MaybeFlushCompactOrReopenAsync(store, choices);
                for (int i = 0; i < 3; i++)
                {
                    GraphQuery query = GraphScript.Query(choices, nodes, edges);
                    Assert.Equal(state.Ask(query), await store.AskAsync(query));
                }

                if (choices.Next(8) == 0)
                {
                    await AssertContentAsync(store, state);
                }
            }

            await AssertContentAsync(store, state);
            await store.ReopenAsync(flush: false);
            await AssertContentAsync(store, state);
        });

        // Guards against vacuous runs. Even the rarest of these outcomes normally occurs dozens of times.
        Assert.All(
            [
                GraphError.None, GraphError.NoSuchNode, GraphError.NoSuchEdge, GraphError.WrongType, GraphError.Conflict,
                GraphError.NoSuchIndex,
                GraphError.IndexExists, GraphError.TooLarge,
            ],
            error => Assert.InRange(outcomes.GetValueOrDefault(error), 1, int.MaxValue));
    }

    [Fact]
    public void The_store_matches_the_model_under_low_limits() => GraphChoices.CheckAsync(tests: 60, sizeMax: 1500, async choices =>
    {
        var limits = new CommandLimits
        {
            SideEffectsMax = 2 << choices.Next(6), RewrittenBytesMax = 128 << choices.Next(8), LoadedBytesMax = 1, CountedLabelsMax = 1,
        };
        GraphState state = new(GraphValue.Empty with { Limits = limits });
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(limits: limits);
        var first = new GraphCommand(new CreateNode(LabelSet.Of("a"), PropertyMap.Empty));
        Assert.Equal(state.Apply(first, 1), await store.ApplyAsync(first, 1));
        for (ulong index = 2; choices.AreLeft; index++)
        {
            ElementId[] nodes = [.. state.ListNodes().Select(node => node.Id)];
            ElementId[] edges = [.. state.ListEdges().Select(edge => edge.Id)];
            GraphCommand command = choices.Next(2) == 0
                ? GraphScript.Command(choices, nodes, edges)
                : new CommandMaker([.. Enumerable.Range(0, 24).Select(_ => choices.Next(1 << 10))], nodes, edges).MakeDense();
            Assert.Equal(state.Apply(command, index), await store.ApplyAsync(command, index));
            Assert.InRange(store.Store.LoadedSizes.Count(), 0, 1);
        }

        await AssertContentAsync(store, state);
        await store.ReopenAsync(flush: false);
        await AssertContentAsync(store, state);
    });

    [Fact]
    public void A_snapshot_is_unaffected_by_later_writes() => GraphChoices.CheckAsync(tests: 40, sizeMax: 1000, async choices =>
    {
        GraphState state = new();
        List<(LsmSnapshot Snapshot, GraphState State, string[] Content)> taken = [];
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync();
        for (ulong index = 1; choices.AreLeft; index++)
        {
            ElementId[] nodes = [.. state.ListNodes().Select(node => node.Id)];
            ElementId[] edges = [.. state.ListEdges().Select(edge => edge.Id)];
            GraphCommand command = GraphScript.Command(choices, nodes, edges);
            Assert.Equal(state.Apply(command, index), await store.ApplyAsync(command, index));
            switch (choices.Next(12))
            {
                case 0:
                    taken.Add((store.Tree.TakeSnapshot(), new GraphState(state.Value), await store.ListAsync()));
                    break;
                case 1 when taken.Count > 2:
                    int released = choices.Next(taken.Count);
                    taken[released].Snapshot.Dispose();
                    taken.RemoveAt(released);
                    break;
                case 2:
                    await store.Tree.FlushAsync(CancellationToken.None);
                    break;
                case 3:
                    await store.Tree.CompactAsync(LsmRange.All, CancellationToken.None);
                    break;
            }

            if (taken.Count > 0)
            {
                (LsmSnapshot snapshot, GraphState then, _) = taken[choices.Next(taken.Count)];
                GraphQuery query = GraphScript.Query(choices, nodes, edges);
                Assert.Equal(then.Ask(query), await store.AskAsync(query, snapshot));
            }
        }

        foreach ((LsmSnapshot snapshot, _, string[] content) in taken)
        {
            Assert.Equal(content, await store.ListAsync(snapshot));
            snapshot.Dispose();
        }
    });

    [Fact]
    public void The_same_log_gives_the_same_digest_and_content_for_any_file_layout() => GraphChoices.CheckAsync(
        tests: 20, sizeMax: 1500, async choices =>
    {
        GraphState state = new();
        await using StoreUnderTest small = await StoreUnderTest.OpenAsync();
        await using StoreUnderTest large = await StoreUnderTest.OpenAsync(new LsmOptions());
        for (ulong index = 1; choices.AreLeft; index++)
        {
            ElementId[] nodes = [.. state.ListNodes().Select(node => node.Id)];
            ElementId[] edges = [.. state.ListEdges().Select(edge => edge.Id)];
            GraphCommand command = GraphScript.Command(choices, nodes, edges);
            GraphOutcome outcome = state.Apply(command, index);
            Assert.Equal(outcome, await small.ApplyAsync(command, index));
            Assert.Equal(outcome, await large.ApplyAsync(command, index));
            Assert.Equal(small.Store.Digest, large.Store.Digest);
        }

        await small.ReopenAsync(flush: true);
        Assert.Equal(small.Store.Digest, large.Store.Digest);
        Assert.Equal(await large.ListAsync(), await small.ListAsync());
    });

    [Fact, Slow]
    public async Task The_store_and_the_model_refuse_the_first_operation_beyond_each_limit()
    {
        GraphState state = new();
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        ulong index = 0;
        async Task CheckAsync(int? refusedAt, IEnumerable<GraphOperation> operations)
        {
            GraphCommand command = new([.. operations]);
            GraphOutcome outcome = state.Apply(command, ++index);
            Assert.Equal(outcome, await store.ApplyAsync(command, index));
            Assert.Equal(refusedAt is null ? GraphError.None : GraphError.TooLarge, outcome.Error);
            Assert.Equal(refusedAt ?? 0, outcome.FailedOperation);
        }

        static IEnumerable<string> Names(int count) => Enumerable.Range(0, count).Select(static number => $"k{number:D4}");
        static PropertyValue Bytes(int count) => PropertyValue.FromBytes(new byte[count]);
        PropertyMap large = PropertyMap.Of([.. Names(15).Select(static key => (key, Bytes(GraphLimits.ValueBytesMax)))]);
        ElementId node = ElementId.Of(1, 0);
        await CheckAsync(null, [new CreateNode(LabelSet.Empty, PropertyMap.Empty)]);
        await CheckAsync(GraphLimits.LabelsPerNodeMax, Names(100).Select(label => new AddLabel(node, label)));
        await CheckAsync(GraphLimits.IndexesMax, Names(100).Select(static key => new DefineIndex(ElementKind.Edge, key)));
        await CheckAsync(GraphLimits.PropertiesPerElementMax, Names(1100).Select(key => new SetNodeProperty(node, key, Bytes(1))));
        await CheckAsync(null, large.Select(property => new SetNodeProperty(node, property.Key, property.Value)));
        int room = GraphLimits.PropertiesBytesMax - large.With("x", Bytes(0)).EncodedBytes;
        await CheckAsync(1, [new SetNodeProperty(node, "x", Bytes(room)), new SetNodeProperty(node, "x", Bytes(room + 1))]);
        const int Indexed = GraphLimits.IndexedValueBytesMax;
        await CheckAsync(null, [new DefineIndex(ElementKind.Node, "y")]);
        await CheckAsync(1, [new SetNodeProperty(node, "y", Bytes(Indexed)), new SetNodeProperty(node, "y", Bytes(Indexed + 1))]);
        for (int i = 0; i < 10; i++)
        {
            await CheckAsync(null, [new CreateNode(LabelSet.Empty, large)]);
        }

        await CheckAsync(null, [new BuildIndex(ElementKind.Node, "x")]);
        Assert.False(state.Value.IsComplete(new(ElementKind.Node, "x")));
        await CheckAsync(null, [new BuildIndex(ElementKind.Node, "x")]);
        Assert.True(state.Value.IsComplete(new(ElementKind.Node, "x")));
    }

    private static async Task MaybeFlushCompactOrReopenAsync(StoreUnderTest store, GraphChoices choices)
    {
        switch (choices.Next(16))
        {
            case 13:
                await store.Tree.FlushAsync(CancellationToken.None);
                break;
            case 14:
                await store.Tree.CompactAsync(LsmRange.All, CancellationToken.None);
                break;
            case 15:
                await store.ReopenAsync(flush: choices.Next(2) == 0);
                break;
        }
    }

    private static async Task AssertContentAsync(StoreUnderTest store, GraphState model)
    {
        StoreContent expected = StoreContent.Of(model);
        Assert.Equal(expected.List(), await store.ListAsync());
        Assert.Equal(expected.Digest, store.Store.Digest);
        await store.AssertSoundAsync();
    }
}
