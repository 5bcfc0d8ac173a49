using SimGraph.Properties.Queries;
using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;
using Xunit;

namespace SimGraph.Tests.Storage.Graph;

public sealed class UpsertTests
{
    [Fact]
    public async Task Random_upserts_match_the_model()
    {
        var maker = new UpsertMaker(new Random(1));
        var model = new GraphState();
        var errors = new HashSet<GraphError>();
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        for (ulong index = 1; index <= 1000; index++)
        {
            GraphCommand command = maker.Make(model);
            GraphOutcome outcome = await store.ApplyAsync(GraphCommand.Decode(GraphScript.Bytes(command.Encode)), index);
            Assert.Equal(model.Apply(command, index), GraphOutcome.Decode(GraphScript.Bytes(outcome.Encode)));
            errors.Add(outcome.Error);
        }

        await store.ReopenAsync(flush: false);
        await store.AssertSoundAsync();
        foreach (GraphNode node in model.ListNodes())
        {
            Assert.Equal(new NodeAnswer(node), await store.AskAsync(new GetNode(node.Id)));
        }

        Assert.Superset(new HashSet<GraphError> { GraphError.None, GraphError.NotUnique, GraphError.NoSuchIndex }, errors);
    }

    [Fact]
    public async Task The_upserts_of_a_command_read_an_unchanged_candidate_once()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions(), new CommandLimits { LoadedBytesMax = 1 });
        PropertyValue one = PropertyValue.From(1L);
        GraphOperation[] nodes = [.. Enumerable.Range(0, 50).Select(i => new CreateNode(LabelSet.Of($"L{i}"), PropertyMap.Of(("k", one))))];
        await store.ApplyAsync(new GraphCommand([new DefineIndex(ElementKind.Node, "k"), .. nodes]), 1);
        await store.Tree.FlushAsync(CancellationToken.None);
        long before = store.BlockReads;
        var upserts = new GraphCommand([.. Enumerable.Repeat(new UpsertNode("L0", "k", one, PropertyMap.Of(("n", one))), 100)]);
        Assert.True((await store.ApplyAsync(upserts, 2)).IsApplied);
        Assert.InRange(store.BlockReads - before, 50, 200);
    }

    [Fact]
    public async Task An_upsert_of_a_value_that_too_many_nodes_have_is_refused()
    {
        await using StoreUnderTest store = await StoreUnderTest.OpenAsync(new LsmOptions());
        await store.ApplyAsync(new GraphCommand(new DefineIndex(ElementKind.Node, "k")), 1);
        var upsert = new UpsertNode("rare", "k", PropertyValue.From(1L), PropertyMap.Empty);
        GraphOperation create = new CreateNode(LabelSet.Empty, PropertyMap.Of(("k", upsert.Value)));
        for (ulong index = 2; index <= 6; index++)
        {
            await store.ApplyAsync(new GraphCommand([.. Enumerable.Repeat(create, 3300)]), index);
        }

        Assert.Equal(GraphOutcome.Failed(GraphError.TooLarge, 0), await store.ApplyAsync(new GraphCommand(upsert, create), 7));
    }
}
