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
    private const int ReasonsMax = 4;

    private readonly long _name = NodeSample.HashOf(name);
    private readonly HashSet<ulong> _unrelated = [];
    private readonly RepeatedNodes _repeated = new(plan);

    /// <summary>Returns the record for the files with this hash. All elements that it counts exist.</summary>
    /// <exception cref="RequestRefusedException">The import would duplicate elements.</exception>
    public async Task<ImportRecord> OpenAsync(string hash, CancellationToken cancellation)
    {
        while (true)
        {
            // If two imports start concurrently there are two records, and both importers use the older one.
            List<ImportRecord> records = await ImportRecord.ListAsync(connection, cancellation);
            ImportRecord? own = records.Find(record => record.Hash == hash);
            List<ImportConflict> conflicts = [];
            if (own is not null)
            {
                (long Nodes, long Edges)? left = await CountAsync(own, cancellation);
                if (!own.IsUsable || left is not var (nodes, edges) || nodes + edges < own.Elements)
                {
                    string reason = own.IsUsable ? "these files were imported before, and a part of that was deleted"
                        : "an earlier import of these files cannot be continued";
                    conflicts.Add(new(own, reason));
                }
                else if (own.IsDone || own.Elements > 0)
                {
                    return own;
                }
            }

            conflicts.AddRange(await FindConflictsAsync(records.FindAll(record => record.Hash != hash), cancellation));
            if (conflicts.Count > 0)
            {
                await CheckChoiceAsync(conflicts, cancellation);
                foreach (ImportConflict conflict in conflicts)
                {
                    await ClearAsync(conflict.Record, cancellation);
                }
            }
            else if (own is not null)
            {
                return own;
            }
            else
            {
                await ImportRecord.CreateAsync(connection, hash, _name, plan.Sample.ToArray(), cancellation);
            }
        }
    }

    private static async Task<(long Nodes, long Edges)?> CountAsync(ImportRecord record, CancellationToken cancellation) =>
        await record.FindElementsAsync(cancellation) is { } elements ? await elements.CountAsync(cancellation) : null;

    /// <summary>Finds the imports that these files seem to correct or to overlap.</summary>
    private async Task<List<ImportConflict>> FindConflictsAsync(List<ImportRecord> others, CancellationToken cancellation)
    {
        // Another name asks for a second copy, but not of a part.
        ImportRecord[] candidates = choice == EarlierElements.Keep ? []
            : [.. others.Where(record => (!record.IsDone || record.Name == _name) && !_unrelated.Contains(record.Id.Value))];
        SampleSearch search = new(plan);
        await search.RunAsync(candidates.SelectMany(static record => record.Sample ?? []), cancellation);
        List<ImportConflict> conflicts = [];
        foreach (ImportRecord record in candidates)
        {
            if ((search.FindConflict(record) ?? await _repeated.FindConflictAsync(record, cancellation)) is { } conflict)
            {
                conflicts.Add(conflict);
            }
            else
            {
                _unrelated.Add(record.Id.Value);
            }
        }

        return conflicts;
    }

    /// <summary>Refuses the import, unless the earlier ones have left nothing, or the user has decided on what they have left.</summary>
    private async Task CheckChoiceAsync(List<ImportConflict> conflicts, CancellationToken cancellation)
    {
        const string Keep = "--earlier keep (over HTTP: earlier=keep)";
        const string Delete = "--earlier delete (over HTTP: earlier=delete)";
        List<(ImportConflict Conflict, string What)> remaining = [];
        foreach (ImportConflict conflict in choice == EarlierElements.Keep ? [] : conflicts)
        {
            (long nodes, long edges) = await CountAsync(conflict.Record, cancellation) ?? throw new RequestRefusedException(
                "an earlier import of this data is complete, but has no list of its nodes and edges, so it is unknown whether they still "
                    + $"exist. If they do, nothing is missing. Otherwise delete the rest of them, and import with {Keep}");
            if (nodes + edges > 0)
            {
                remaining.Add((conflict, $"{conflict.Reason}; {nodes} nodes and {edges} edges of that import are in the graph"));
            }
        }

        // The user has kept several imports side by side, and means to replace at most one of them.
        string? advice = remaining.Count(static one => one.Conflict.Record.IsDone) > 1
                ? $"It is unclear which of them to replace: delete those nodes yourself, or none, and import with {Keep}"
            : remaining.Exists(static one => one.Conflict.NeedsItsNodes)
                ? $"Edges can only refer to nodes of the same import: import the files of both together with {Delete}, or create "
                    + $"separate nodes with {Keep}"
            : remaining.Count > 0 && choice is null
                ? $"Repeat with {Delete} to replace them, or with {Keep} to import the files beside them"
            : null;
        if (advice is not null)
        {
            throw new RequestRefusedException(
                $"{string.Join("; ", remaining.Take(ReasonsMax).Select(static one => one.What))}, and nothing was imported now. {advice}");
        }
    }

    /// <summary>Discards an earlier import. Without a choice, it does nothing if that import has just written a batch.</summary>
    private async Task ClearAsync(ImportRecord record, CancellationToken cancellation)
    {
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
