// An edge has no key. A row and an equal edge of the graph are the same, one to one, so equal rows remain separate edges. A row that
// differs from an edge between its ends may be a correction or another event. Either guess damages data, so the user must say which.
// That is known only after all rows have taken their equal edges, and is refused before an edge is written: the user may then choose to
// add all rows, which would double those that were already written.

using System.Collections;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>Pairs the rows of an import with the edges of the graph. Not thread-safe.</summary>
internal sealed class EdgeMatcher(GraphLookup graph, EdgeRule rule, long edges)
{
    private const int TakenBytes = 48;

    private readonly BitArray _isMatched = new(rule == EdgeRule.Add ? 0 : checked((int)edges));
    private readonly HashSet<ElementId> _taken = [];

    /// <summary>The log indexes of the import's own batches, whose edges are taken too.</summary>
    private readonly HashSet<ulong> _written = [];

    /// <summary>The newest different edge of the first pass. A later one may be from a concurrent import of the same rows.</summary>
    private ElementId _doubt;

    /// <summary>Whether the first pass has seen an edge that differs from a row.</summary>
    public bool HasDoubts => _doubt != default;

    /// <summary>Whether the graph may have edges that the first pass has not seen.</summary>
    public bool IsOutdated { get; set; }

    public bool IsMatched(int row) => _isMatched[row];

    public void NoteWritten(ulong logIndex) => _written.Add(logIndex);

    /// <summary>Sets the operations of the rows. A row that has taken an edge keeps it.</summary>
    /// <exception cref="ImportException">It is unclear which edge a row means.</exception>
    public async Task MatchAsync(KeyedRow[] rows, KeyedPass pass, CancellationToken cancellation)
    {
        bool mustRead = pass != KeyedPass.Write || HasDoubts || IsOutdated;
        KeyedRow[] open = Array.FindAll(rows, row => mustRead && !_isMatched[row.Number!.Value]);
        var found = await graph.FindEdgesAsync([.. open.Select(static row => (CreateEdge)row.Operations[0])], IsTaken, cancellation);
        foreach ((KeyedRow row, (ElementId equal, List<ElementId> different)) in open.Zip(found))
        {
            if (equal != default)
            {
                Take(row, equal, []);
            }
            else if (pass == KeyedPass.Find)
            {
                _doubt = different is [.., var newest] && newest > _doubt ? newest : _doubt;
            }
            else if (Corrected(row, different.Where(id => !IsTaken(id) && (pass == KeyedPass.Write || id <= _doubt)), pass) is { } edge
                && pass == KeyedPass.Write)
            {
                Take(row, edge, UpdatesOf(edge, ((CreateEdge)row.Operations[0]).Properties));
            }
        }
    }

    /// <summary>The operations that set the properties on an edge.</summary>
    public static GraphOperation[] UpdatesOf(ElementId edge, PropertyMap properties) =>
        [.. properties.Select(property => new SetEdgeProperty(edge, property.Key, property.Value))];

    private ElementId? Corrected(KeyedRow row, IEnumerable<ElementId> different, KeyedPass pass) => different.Take(2).ToArray() switch
    {
        [] => null,
        [var only] when rule == EdgeRule.Update => only,
        _ when rule == EdgeRule.Update => throw row.Refusal(
            pass, "the graph has several other edges of this type between these nodes, so it is unclear which one the row corrects"),
        _ => throw row.Refusal(
            pass,
            "the graph has an edge of this type between these nodes, with other properties. If the rows correct such edges, pass "
                + "--edges update (over HTTP: edges=update). If all rows are new events, such as payments, pass --edges add"),
    };

    private bool IsTaken(ElementId edge) => _taken.Contains(edge) || _written.Contains(edge.LogIndex);

    private void Take(KeyedRow row, ElementId edge, GraphOperation[] operations)
    {
        row.File.Memory?.Lease.Reserve(TakenBytes);
        _taken.Add(edge);
        _isMatched[row.Number!.Value] = true;
        row.Operations = operations;
    }
}
