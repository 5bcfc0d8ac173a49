using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Queries;

/// <summary>Generates commands that mix upserts with operations that change which nodes match.</summary>
internal sealed class UpsertMaker(Random random)
{
    public GraphCommand Make(GraphState model)
    {
        string key = Name();
        PropertyValue value = MixedNumbers.Draw(random.Next);
        List<GraphOperation> operations = [];
        if (!model.ListIndexes().Contains(new IndexDefinition(ElementKind.Node, key)) && random.Next(4) == 0)
        {
            operations.Add(new DefineIndex(ElementKind.Node, key));
        }

        IReadOnlyList<GraphNode> nodes = model.ListNodes();
        for (int i = random.Next(3); i >= 0; i--)
        {
            var upserted = ElementReference.CreatedBy(operations.Count);
            ElementId other = nodes.Count == 0 ? new ElementId(77) : nodes[random.Next(nodes.Count)].Id;
            operations.Add(new UpsertNode(random.Next(4) == 0 ? null : Name(), key, value, PropertyMap.Of(Vector())));
            operations.Add(random.Next(8) switch
            {
                0 => new SetNodeProperty(other, key, value),
                1 => new SetNodeProperty(upserted, key, MixedNumbers.Draw(random.Next)),
                2 => new RemoveNodeProperty(upserted, GraphWriter.VectorKey),
                3 => new AddLabel(upserted, Name()),
                4 => new CreateNode(LabelSet.Of(Name()), PropertyMap.Of((key, value))),
                5 => new DeleteNode(other),
                _ => new CreateEdge(upserted, other, Name(), PropertyMap.Empty),
            });
        }

        return new GraphCommand([.. operations]);
    }

    private (string Key, PropertyValue Value) Vector() =>
        (GraphWriter.VectorKey, PropertyValue.FromVector(GraphWriter.DrawVector(random)));

    private string Name() => GraphWriter.Names[random.Next(GraphWriter.Names.Length)];
}
