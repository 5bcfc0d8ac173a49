using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.EdgeLists;

/// <summary>Reads a list of edges: a third number becomes the property <c>weight</c>.</summary>
internal sealed class EdgeListSource(ImportFile file) : ImportSource(file)
{
    private readonly string _type = GraphLimits.CheckedName(file.Tag ?? DefaultType, "type");

    protected override IEnumerable<SourceNode?> ReadNodes() => [];

    protected override IEnumerable<SourceEdge?> ReadEdges()
    {
        using NumberRows rows = new(File);
        while (rows.Read())
        {
            yield return Checked(rows.Line, () =>
            {
                rows.Require(2, 3);
                PropertyMap properties = rows.Count == 2
                    ? PropertyMap.Empty
                    : PropertyMap.Of(("weight", rows.Number(2, "weight")));
                return new SourceEdge(
                    NumberRows.Id(rows.Integer(0)), NumberRows.Id(rows.Integer(1)), _type, properties, rows.Line, rows.IsUndirected);
            });
        }

        Ignore("comment lines", rows.Comments);
    }
}
