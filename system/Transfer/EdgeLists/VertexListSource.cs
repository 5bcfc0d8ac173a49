using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.EdgeLists;

/// <summary>Reads a list of vertices: each node gets its number as the property <c>id</c>.</summary>
internal sealed class VertexListSource(ImportFile file) : ImportSource(file)
{
    private readonly LabelSet _labels = file.Tag is { } tag ? LabelSet.Of(tag) : LabelSet.Empty;

    protected override IEnumerable<SourceNode?> ReadNodes()
    {
        using NumberRows rows = new(File);
        while (rows.Read())
        {
            yield return Checked(rows.Line, () =>
            {
                rows.Require(1, 1);
                long id = rows.Integer(0);
                return new SourceNode(
                    NumberRows.Id(id), _labels, PropertyMap.Of(("id", PropertyValue.From(id))), rows.Line);
            });
        }

        Ignore("comment lines", rows.Comments);
    }

    protected override IEnumerable<SourceEdge?> ReadEdges() => [];
}
