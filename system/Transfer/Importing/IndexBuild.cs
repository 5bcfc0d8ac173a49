using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Defines an index on a graph of any size. Idempotent.</summary>
internal static class IndexBuild
{
    /// <summary>Refuses files with a value that an index of the graph, or of the files, cannot hold.</summary>
    /// <exception cref="ImportException">There is such a value.</exception>
    public static async Task CheckValuesAsync(IGraphConnection connection, ImportPlan plan, CancellationToken cancellationToken)
    {
        foreach ((IndexDefinition index, (ImportFile file, long line)) in plan.LongValues)
        {
            if (plan.Indexes.Contains(index) || await IsCompleteAsync(connection, index, cancellationToken))
            {
                throw new ImportException(
                    file.Name, line, $"the value of '{index.Key}' is too long for its index (4 KiB): shorten it, or drop the index");
            }
        }
    }

    /// <summary>Returns when the index is complete.</summary>
    /// <exception cref="RequestRefusedException">There are too many indexes, or a value is too long for one.</exception>
    public static async Task RunAsync(IGraphConnection connection, IndexDefinition index, CancellationToken cancellationToken)
    {
        if (await IsCompleteAsync(connection, index, cancellationToken))
        {
            return;
        }

        GraphOutcome outcome = await connection.WriteAsync(
            new GraphCommand(new DefineIndex(index.Target, index.Key)), cancellationToken);

        // There are too many elements for one command, or an interrupted import may have left the index unfinished.
        if (outcome.Error is GraphError.TooLarge or GraphError.IndexExists)
        {
            do
            {
                outcome = await connection.WriteAsync(new GraphCommand(new BuildIndex(index.Target, index.Key)), cancellationToken);
            }
            while (IsStep(outcome));
        }

        if (outcome.Error == GraphError.TooLarge)
        {
            // The index can never be finished, and would occupy one of the limited index slots.
            await connection.WriteAsync(new GraphCommand(new DropIndex(index.Target, index.Key)), cancellationToken);
        }

        if (!outcome.IsApplied && outcome.Error != GraphError.IndexExists)
        {
            throw new RequestRefusedException(
                $"the index on '{index.Key}' was refused ({outcome.Error}): there are too many indexes, or a value is too long for one");
        }
    }

    private static async Task<bool> IsCompleteAsync(IGraphConnection connection, IndexDefinition index, CancellationToken cancellationToken)
    {
        FindByProperty probe = new(index.Target, index.Key, PropertyCondition.Exactly(PropertyValue.From(true)), Limit: 1);
        return await connection.ReadAsync(probe, cancellationToken) is ElementsAnswer;
    }

    private static bool IsStep(GraphOutcome outcome) =>
        outcome.IsApplied && outcome.Results[0].Kind == OperationResultKind.Element;
}
