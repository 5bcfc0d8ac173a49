using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Storage.Graph.Model;

/// <summary>Upserts, by a scan of all nodes.</summary>
internal sealed partial class CommandApplier
{
    private GraphError Upsert(UpsertNode upsert, ElementId newId, out OperationResult result)
    {
        result = OperationResult.OfElement(newId);
        if (tables.BuiltTo(new IndexDefinition(ElementKind.Node, upsert.Key)) != GraphTables.All)
        {
            return GraphError.NoSuchIndex;
        }

        var condition = PropertyCondition.Exactly(upsert.Value);
        List<GraphNode> matches =
        [
            .. tables.SortedNodes()
                .Where(node => node.Properties.TryGet(upsert.Key, out PropertyValue value) && QueryAnswering.IsMet(condition, value)),
        ];
        if (!TryTakeAlong(matches.Count))
        {
            return GraphError.TooLarge;
        }

        matches.RemoveAll(node => upsert.Label is not null && !node.Labels.Contains(upsert.Label));
        if (matches.Count == 0)
        {
            PropertyMap properties = upsert.Properties.With(upsert.Key, upsert.Value);
            LabelSet labels = upsert.Label is null ? LabelSet.Empty : LabelSet.Of(upsert.Label);
            return properties.IsWithinLimits ? Create(new CreateNode(labels, properties), newId) : GraphError.TooLarge;
        }

        result = OperationResult.OfUpdated(matches[0].Id);
        return matches.Count > 1 ? GraphError.NotUnique
            : upsert.Properties.Select(property => Replace(tables.FindNode(matches[0].Id), property.Key, property.Value))
                .FirstOrDefault(static error => error != GraphError.None);
    }
}
