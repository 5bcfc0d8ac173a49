using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Storage;

public sealed class GraphStateTests
{
    private readonly GraphState _state = new();

    [Fact]
    public void Ids_are_the_log_index_times_4096_plus_the_ordinal()
    {
        GraphOutcome outcome = _state.Apply(
            new GraphCommand(Node(), Node(), Edge(ElementReference.CreatedBy(0), ElementReference.CreatedBy(1))), logIndex: 7);
        Assert.Equal([7UL * 4096, (7UL * 4096) + 1, (7UL * 4096) + 2], outcome.Results.Select(result => result.Element.Value));
        Assert.Equal(7UL, outcome.Results[2].Element.LogIndex);
    }

    [Fact]
    public void Deleting_a_node_removes_its_edges_from_its_neighbours()
    {
        ElementId[] ids = Ids(_state.Apply(
            new GraphCommand(
                Node(),
                Node(),
                Edge(ElementReference.CreatedBy(0), ElementReference.CreatedBy(1)),
                Edge(ElementReference.CreatedBy(1), ElementReference.CreatedBy(0)),
                Edge(ElementReference.CreatedBy(0), ElementReference.CreatedBy(0)),
                Edge(ElementReference.CreatedBy(1), ElementReference.CreatedBy(1))),
            1));
        Assert.True(_state.Apply(new GraphCommand(new DeleteNode(ids[0])), 2).IsApplied);
        Assert.Equal([new Neighbour(ids[5], "T", ids[1])], Assert.IsType<NeighboursAnswer>(_state.Ask(new Neighbours(ids[1]))).Neighbours);
        Assert.Equal(1, _state.EdgeCount);
        Assert.Null(_state.Value.Find(ElementKind.Node, ids[0]));
    }

    [Fact]
    public void A_batch_that_fails_at_its_end_changes_nothing()
    {
        ElementId[] ids = Ids(_state.Apply(
            new GraphCommand(Node(), Node(), Edge(ElementReference.CreatedBy(0), ElementReference.CreatedBy(1))), 1));
        GraphValue before = _state.Value;
        GraphOutcome outcome = _state.Apply(
            new GraphCommand(
                Node(),
                new SetNodeProperty(ids[0], "p", PropertyValue.From(1L)),
                new SetEdgeProperty(ids[2], "p", PropertyValue.From(1L)),
                Edge(ids[0], ElementReference.CreatedBy(0)),
                new DeleteNode(ids[0]),
                new DeleteNode(ElementReference.CreatedBy(0)),
                new IncrementNodeProperty(ids[1], "n", 1),
                new DeleteEdge(ids[2])),
            2);
        Assert.Equal(GraphOutcome.Failed(GraphError.NoSuchEdge, 7), outcome);
        Assert.Same(before, _state.Value);
        Assert.Equal(new CountAnswer(2), _state.Ask(new CountNodes("L")));

        // The failed batch does not affect later commands.
        Assert.True(_state.Apply(new GraphCommand(new DeleteNode(ids[0])), 3).IsApplied);
        Assert.Equal(0, _state.EdgeCount);
    }

    [Fact]
    public void Increments_create_or_add_and_refuse_overflows_and_wrong_types()
    {
        ElementId node = Ids(_state.Apply(new GraphCommand(Node()), 1))[0];
        Assert.Equal(5, _state.Apply(new GraphCommand(new IncrementNodeProperty(node, "n", 5)), 2).Results[0].Value);
        Assert.Equal(3, _state.Apply(new GraphCommand(new IncrementNodeProperty(node, "n", -2)), 3).Results[0].Value);
        Assert.Equal(GraphError.Overflow, _state.Apply(new GraphCommand(new IncrementNodeProperty(node, "n", long.MaxValue)), 4).Error);
        Assert.True(_state.Apply(new GraphCommand(new SetNodeProperty(node, "n", PropertyValue.From(3.0))), 5).IsApplied);
        Assert.Equal(GraphError.WrongType, _state.Apply(new GraphCommand(new IncrementNodeProperty(node, "n", 1)), 6).Error);
        Assert.Equal(GraphError.NoSuchNode, _state.Apply(new GraphCommand(new IncrementNodeProperty(new ElementId(1), "n", 1)), 7).Error);
    }

    [Fact]
    public void Compare_and_set_compares_bits()
    {
        ElementId node = Ids(_state.Apply(new GraphCommand(Node()), 1))[0];
        Assert.True(Swap(node, null, PropertyValue.From(-0.0), 2).IsApplied);
        Assert.Equal(GraphError.Conflict, Swap(node, PropertyValue.From(0.0), PropertyValue.From(1.0), 3).Error);
        Assert.Equal(GraphError.Conflict, Swap(node, null, PropertyValue.From(1.0), 4).Error);
        Assert.True(Swap(node, PropertyValue.From(-0.0), PropertyValue.From(double.NaN), 5).IsApplied);
        Assert.True(Swap(node, PropertyValue.From(double.NaN), null, 6).IsApplied);
        Assert.Empty(_state.Value.Find(ElementKind.Node, node)!.Properties);
    }

    [Fact]
    public void An_element_does_not_grow_over_its_limit()
    {
        ElementId node = Ids(_state.Apply(new GraphCommand(Node()), 1))[0];
        PropertyValue large = PropertyValue.FromBytes(new byte[GraphLimits.ValueBytesMax]);
        GraphError error = GraphError.None;
        ulong index = 2;
        for (; error == GraphError.None && index < 40; index++)
        {
            error = _state.Apply(new GraphCommand(new SetNodeProperty(node, $"p{index}", large)), index).Error;
        }

        Assert.Equal(GraphError.TooLarge, error);
        Assert.Equal(15, _state.Value.Find(ElementKind.Node, node)!.Properties.Count);
        Assert.True(_state.Apply(new GraphCommand(new RemoveNodeProperty(node, "p2")), index).IsApplied);
        Assert.True(_state.Apply(new GraphCommand(new SetNodeProperty(node, "q", large)), index + 1).IsApplied);
    }

    [Fact]
    public void Pages_of_neighbours_add_up_to_the_complete_result()
    {
        GraphOperation[] operations = new GraphOperation[101];
        operations[0] = Node();
        for (int i = 1; i < operations.Length; i++)
        {
            operations[i] = Edge(ElementReference.CreatedBy(0), ElementReference.CreatedBy(0));
        }

        ElementId[] ids = Ids(_state.Apply(new GraphCommand(operations), 1));
        List<ElementId> seen = [];
        bool more = true;
        while (more)
        {
            NeighboursAnswer page = Assert.IsType<NeighboursAnswer>(_state.Ask(
                new Neighbours(ids[0], EdgeDirection.Both, After: seen.LastOrDefault(), Limit: 7)));
            seen.AddRange(page.Neighbours.Select(neighbour => neighbour.Edge));
            more = page.More;
        }

        Assert.Equal(ids[1..], seen);
    }

    private static ElementId[] Ids(GraphOutcome outcome) => [.. outcome.Results.Select(result => result.Element)];

    private static CreateNode Node() => new(LabelSet.Of("L"), PropertyMap.Empty);

    private static CreateEdge Edge(ElementReference from, ElementReference to) => new(from, to, "T", PropertyMap.Empty);

    private GraphOutcome Swap(ElementId node, PropertyValue? expected, PropertyValue? value, ulong index) =>
        _state.Apply(new GraphCommand(new CompareAndSetNodeProperty(node, "p", expected, value)), index);
}
