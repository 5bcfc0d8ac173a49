// Decides, before any element is written, whether an import is new, continues or repeats an earlier one, or would duplicate what an earlier
// one has left. It deletes elements only if the user asks for that, because clients may have changed or linked them.

using SimGraph.Replication.Client;

namespace SimGraph.Transfer.Importing;

/// <summary>Compares an import with the earlier ones, and finds or creates its record. Used once.</summary>
/// <param name="connection">A client of the cluster.</param>
/// <param name="plan">The contents of the files.</param>
/// <param name="name">The name that the user gave.</param>
/// <param name="choice">What to do with elements that would be duplicated; null refuses the import.</param>
internal sealed class EarlierImports(IGraphConnection connection, ImportPlan plan, string? name, EarlierElements? choice)
{
    private readonly long _name = NodeSample.HashOf(name);
    private readonly HashSet<ulong> _unrelated = [];

    /// <summary>Returns the record for the files with this hash. All elements that it counts exist.</summary>
    /// <exception cref="RequestRefusedException">The import would duplicate elements.</exception>
    public async Task<ImportRecord> OpenAsync(string hash, CancellationToken cancellation)
    {
        while (true)
        {
            // If two imports start concurrently there are two records, and both importers use the older one.
            List<ImportRecord> records = await ImportRecord.ListAsync(connection, cancellation);
            ImportRecord? own = records.Find(record => record.Hash == hash);
            if (own is not null)
            {
                (long Nodes, long Edges)? left = await CountAsync(own, cancellation);
                if (!own.IsUsable || left is not var (nodes, edges) || nodes + edges < own.Elements)
                {
                    string reason = own.IsUsable ? "these files were imported before, and a part of that was deleted"
                        : "an earlier import of these files cannot be continued";
                    await ClearAsync(own, left, reason, cancellation);
                    continue;
                }

                if (own.IsDone || own.Elements > 0)
                {
                    return own;
                }
            }

            Dictionary<ImportRecord, string> related = await FindRelatedAsync(records.FindAll(record => record.Hash != hash), cancellation);
            foreach (ImportRecord record in records.Where(related.ContainsKey))
            {
                await ClearAsync(record, await CountAsync(record, cancellation), related[record], cancellation);
            }

            if (related.Count == 0 && own is not null)
            {
                return own;
            }

            if (related.Count == 0)
            {
                await ImportRecord.CreateAsync(connection, hash, _name, plan.Sample.ToArray(), cancellation);
            }
        }
    }

    private static async Task<(long Nodes, long Edges)?> CountAsync(ImportRecord record, CancellationToken cancellation) =>
        await record.FindElementsAsync(cancellation) is { } elements ? await elements.CountAsync(cancellation) : null;

    /// <summary>Finds the imports that these files seem to correct or to overlap, each with the reason.</summary>
    private async Task<Dictionary<ImportRecord, string>> FindRelatedAsync(List<ImportRecord> others, CancellationToken cancellation)
    {
        // Another name asks for a second copy, but not of a part.
        ImportRecord[] candidates = choice == EarlierElements.Keep ? []
            : [.. others.Where(record => (!record.IsDone || record.Name == _name) && !_unrelated.Contains(record.Id.Value))];
        Dictionary<ImportRecord, string> related = candidates.Where(static record => record.Sample is null)
            .ToDictionary(static record => record, static _ => "an import that an earlier release began is unfinished");
        ILookup<long, ImportRecord> samples = candidates
            .SelectMany(static record => record.Sample ?? [], static (record, hash) => (Hash: hash, Record: record))
            .ToLookup(static entry => entry.Hash, static entry => entry.Record);
        void Compare(ImportFile file, SourceNode node)
        {
            long?[] hashes = NodeSample.HashesOf(node);
            for (int trait = 0; trait < NodeSample.Traits; trait++)
            {
                foreach (ImportRecord record in hashes[trait] is { } hash ? samples[hash] : [])
                {
                    if (!related.ContainsKey(record) && (trait < NodeSample.CertainTraits || !record.IsDone))
                    {
                        string what = record.IsDone ? "repeats a node of an earlier import" : "resembles a node of an unfinished import";
                        related.Add(record, $"{file.Name}, line {node.Line} {what}");
                    }
                }
            }
        }

        if (samples.Count > 0)
        {
            await plan.VisitNodesAsync(Compare, cancellation);
        }

        _unrelated.UnionWith(candidates.Where(record => !related.ContainsKey(record)).Select(static record => record.Id.Value));
        return related;
    }

    /// <summary>Discards an earlier import, or refuses this one. Does nothing if the earlier one has just written a batch.</summary>
    private async Task ClearAsync(ImportRecord record, (long Nodes, long Edges)? left, string reason, CancellationToken cancellation)
    {
        const string Keep = "--earlier keep (over HTTP: earlier=keep)";
        if (left is null && choice != EarlierElements.Keep)
        {
            throw new RequestRefusedException(
                "an earlier import of this data is complete, but has no list of its nodes and edges, so it is unknown whether they still "
                    + $"exist. If they do, nothing is missing. Otherwise delete the rest of them, and import with {Keep}");
        }

        if (left is var (nodes, edges) && nodes + edges > 0 && choice is null)
        {
            throw new RequestRefusedException(
                $"{reason}; {nodes} nodes and {edges} edges of that import are in the graph, and nothing was imported now. Repeat with "
                    + $"--earlier delete (over HTTP: earlier=delete) to replace them, or with {Keep} to import the files beside them");
        }

        if (!await record.TryStopAsync(ifUnchanged: choice is null, cancellation))
        {
            return;
        }

        if (choice == EarlierElements.Delete && await record.FindElementsAsync(cancellation) is { } elements)
        {
            await elements.DeleteAsync(cancellation);
        }

        await record.DiscardAsync(cancellation);
    }
}
