// Decides, before any element is written, whether an import is new, or continues or repeats an earlier one. Only the same files with the
// same name are the same import. Whether other files mean the same nodes is for the user to say, with a key.

using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Finds or creates the record of an import that adds its elements.</summary>
internal static class EarlierImport
{
    /// <summary>Returns the record for the files with this hash. All elements that it counts exist.</summary>
    /// <exception cref="RequestRefusedException">The import would leave a part out, or cannot say which nodes it means.</exception>
    public static async Task<ImportRecord> OpenAsync(
        IGraphConnection connection, ImportPlan plan, string hash, CancellationToken cancellation)
    {
        bool isList = plan is { EdgeLists.Count: > 0, Nodes: > 0 };
        ElementId claim = default;
        while (true)
        {
            // The nodes are read first: if a concurrent import of the same files has written them, its record then counts them.
            bool isAmbiguous = isList && await HasNodesAsync(connection, cancellation);
            ImportRecord? own = await ImportRecord.FindAsync(connection, hash, cancellation);
            if (own is not null)
            {
                long? left = await own.CountElementsAsync(cancellation);
                if (!own.IsUsableFor(plan) || left is null || left < own.Elements)
                {
                    await (left == 0 ? own.TryDiscardAsync(cancellation) : throw Incomplete(own, plan, left));
                    continue;
                }
            }

            if (isAmbiguous && own is not { Elements: > 0 })
            {
                throw new RequestRefusedException(
                    $"{plan.EdgeLists[0].File.Name} has only edges, and does not say whether their ends are nodes of the graph, so "
                        + "nothing was imported. Name the property that identifies them, as in --key id (over HTTP: key=id), and add "
                        + "--create-ends (create-ends=true) if some of them are new");
            }

            if (own is null)
            {
                await ImportRecord.CreateAsync(connection, hash, cancellation);
            }
            else if (!isList || own.Elements > 0 || own.Id == claim)
            {
                return own;
            }
            else
            {
                // An edge list needs an empty graph. An older import has now either written, which the next round sees, or never will.
                await own.DiscardUnstartedAsync(cancellation);
                claim = own.Id;
            }
        }
    }

    private static RequestRefusedException Incomplete(ImportRecord record, ImportPlan plan, long? left) => new(
        (left is null ? "these files were imported completely before, but the record does not show whether their elements still exist"
            : record.IsUsableFor(plan) ? $"these files were imported before, but only {left} of {record.Elements} elements still exist"
            : $"another release has imported {left} elements of these files, and this one cannot continue that")
        + ", so nothing was imported now. To add only what is missing, name the property that identifies the nodes with --key (over "
        + "HTTP: key). To add all rows again, give a new --name (name)");

    /// <summary>Whether the graph has a node that is not the record of an import.</summary>
    private static async Task<bool> HasNodesAsync(IGraphConnection connection, CancellationToken cancellation)
    {
        var page = (ElementsAnswer)await connection.ReadAsync(new ListElements(ElementKind.Node), cancellation);
        foreach (ElementId id in page.Elements)
        {
            if (await connection.ReadAsync(new GetNode(id), cancellation) is NodeAnswer { Node: { } node } && !RecordFormat.IsRecord(node))
            {
                return true;
            }
        }

        return page.More;
    }
}
