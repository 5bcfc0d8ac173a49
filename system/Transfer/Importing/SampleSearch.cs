// A correction may change every node: its label, the name or the kind of a column, or all cells of one. So besides a single node that is
// certainly the same, it is evidence if many nodes have the same values, or the same labels and identifying texts. Unrelated files share
// fewer texts than the threshold: if both draw them from one pool, at most a quarter of them occur exactly once in both.

namespace SimGraph.Transfer.Importing;

/// <summary>Looks for the samples of earlier imports among the nodes of a new one.</summary>
internal sealed class SampleSearch(ImportPlan plan)
{
    private readonly Dictionary<long, Match?> _matches = [];

    public async Task RunAsync(IEnumerable<long> samples, CancellationToken cancellation)
    {
        foreach (long hash in samples)
        {
            _matches[hash] = null;
        }

        long number = 0;
        void Compare(ImportFile file, SourceNode node)
        {
            number++;
            foreach (long hash in NodeSample.HashesOf(node))
            {
                if (_matches.TryGetValue(hash, out Match? match) && match is not { IsUnique: false })
                {
                    _matches[hash] = match is null ? new Match(number, file.Name, node.Line, true) : match with { IsUnique = false };
                }
            }
        }

        if (_matches.Count > 0)
        {
            await plan.VisitNodesAsync(Compare, cancellation);
        }
    }

    /// <summary>Returns null if the files seem to have nothing to do with the import.</summary>
    public ImportConflict? FindConflict(ImportRecord record)
    {
        if (record.Sample is not { } sample)
        {
            return new(record, "an import that an earlier release began is unfinished");
        }

        ILookup<NodeTrait, long> traits = sample.ToLookup(NodeSample.TraitOf);
        Match[] Found(params NodeTrait[] wanted) =>
            [.. wanted.SelectMany(trait => traits[trait]).Select(hash => _matches[hash]).OfType<Match>().OrderBy(static one => one.Node)];

        Match[] IfMost(NodeTrait trait) => Found(trait) is var found && 2 * found.Length >= traits[trait].Count() ? found : [];
        Match[] texts = Array.FindAll(Found(NodeTrait.Text), static match => match.IsUnique);
        bool hasManyTexts = 3 * texts.Length >= traits[NodeTrait.Text].Count() + traits[NodeTrait.CommonText].Count()
            && texts.DistinctBy(static match => match.Node).Count() > 1;
        Match[] similar =
        [
            .. IfMost(NodeTrait.LabelsAndValues), .. IfMost(NodeTrait.KeysAndValues), .. hasManyTexts ? texts : [],
            .. record.IsDone ? [] : Found(NodeTrait.KeysAndValues, NodeTrait.Hint),
        ];
        string which = record.IsDone ? "an earlier import" : "an unfinished import";
        return Found(NodeTrait.Content, NodeTrait.StoredId) is [var same, ..]
                ? new(record, $"{same.Place} repeats a node of {which}") { IsCertain = true }
            : similar is [var first, ..]
                ? new(record, $"{first.Place} resembles a node of {which}")
                {
                    HasSameLabels = hasManyTexts || Found(NodeTrait.LabelsAndValues).Length > 0,
                }
            : plan.EdgeLists.Count > 0 && Found(NodeTrait.End) is [var end, ..]
                ? new(record, $"{end.Place} has the id of a node of {which}") { NeedsItsNodes = true }
            : null;
    }

    /// <summary>The first node that has a hash.</summary>
    private sealed record Match(long Node, string File, long Line, bool IsUnique)
    {
        public string Place => $"{File}, line {Line}";
    }
}
