// Decides, before any element is written, whether an import is new, continues or repeats an earlier one, or would duplicate what an earlier
// one has left. It deletes elements only if the user asks for that, because clients may have changed or linked them. Unrelated
// files can be similar, so similarity is a reason to refuse an import, but none to delete one that the user has not named.

using SimGraph.Replication.Client;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Compares an import with the earlier ones, and finds or creates its record. Used once.</summary>
/// <param name="connection">A client of the cluster.</param>
/// <param name="plan">The contents of the files.</param>
/// <param name="name">The name that the user gave.</param>
/// <param name="choice">What to do with elements that would be duplicated; null refuses the import.</param>
/// <param name="replaced">The record that the user has named as the earlier version, if any.</param>
internal sealed class EarlierImports(
    IGraphConnection connection, ImportPlan plan, string? name, EarlierElements? choice, ElementId replaced)
{
    private const int ReasonsMax = 4;

    private readonly long _name = NodeSample.HashOf(name);
    private readonly HashSet<ulong> _unrelated = [];
    private readonly RepeatedNodes _repeated = new(plan);

    /// <summary>The elements of earlier imports that were deleted.</summary>
    public (long Nodes, long Edges) Deleted { get; private set; }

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
                    conflicts.Add(new(own, reason) { IsCertain = true });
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
                    await ClearAsync(conflict, cancellation);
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
            ImportConflict? conflict = search.FindConflict(record);
            if (conflict is null || (!conflict.NeedsItsNodes && !IsEarlierVersion(conflict)))
            {
                conflict = await _repeated.FindConflictAsync(record, cancellation) ?? conflict;
            }

            if (conflict is not null)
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

    private bool IsEarlierVersion(ImportConflict conflict) => conflict.IsCertain || conflict.Record.Id == replaced
        || (conflict.HasSameLabels && !string.IsNullOrEmpty(name) && conflict.Record.Name == _name);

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
        ElementId[] similar =
            [.. remaining.Where(one => !IsEarlierVersion(one.Conflict)).Select(static one => one.Conflict.Record.Id)];
        string? advice = remaining.Count(static one => one.Conflict.Record.IsDone) > 1 || similar.Length > 1
                ? $"It is unclear which of them to replace: delete those nodes yourself, or none, and import with {Keep}"
            : remaining.Exists(static one => one.Conflict.NeedsItsNodes)
                ? $"Edges can only refer to nodes of the same import: import the files of both together with {Delete}, or create "
                    + $"separate nodes with {Keep}"
            : similar is [var id]
                ? $"That import may be unrelated, so it is deleted only if you name it: repeat with --replace {id} (over HTTP: "
                    + $"replace={id}) to replace it, or with {Keep} to import the files beside it"
            : remaining.Count > 0 && choice is null
                ? $"Repeat with {Delete} to replace them, or with {Keep} to import the files beside them"
            : null;
        if (advice is not null)
        {
            throw new RequestRefusedException(
                $"{string.Join("; ", remaining.Take(ReasonsMax).Select(static one => one.What))}, and nothing was imported now. {advice}");
        }
    }

    /// <summary>Discards an earlier import. Without a choice for it, nothing happens if it has just written a batch.</summary>
    private async Task ClearAsync(ImportConflict conflict, CancellationToken cancellation)
    {
        ImportRecord record = conflict.Record;
        bool deletes = choice == EarlierElements.Delete && IsEarlierVersion(conflict);
        if (!await record.TryStopAsync(ifUnchanged: !deletes && choice != EarlierElements.Keep, cancellation))
        {
            return;
        }

        if (deletes && await record.FindElementsAsync(cancellation) is { } elements)
        {
            (long nodes, long edges) = await elements.DeleteAsync(cancellation);
            Deleted = (Deleted.Nodes + nodes, Deleted.Edges + edges);
        }

        await record.DiscardAsync(cancellation);
    }
}
