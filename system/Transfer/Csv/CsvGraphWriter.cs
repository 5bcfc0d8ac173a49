using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;
using SimGraph.Transfer.Exporting;

namespace SimGraph.Transfer.Csv;

/// <summary>Writes a table of nodes and one of edges.</summary>
internal sealed class CsvGraphWriter(Stream nodes, char nodeSeparator, Stream edges, char edgeSeparator) : GraphFileWriter
{
    private readonly CsvTable _nodes = new(nodes, nodeSeparator, [":ID"], ":LABEL");
    private readonly CsvTable _edges = new(edges, edgeSeparator, [":START_ID", ":END_ID"], ":TYPE");

    public override void Survey(GraphNode node) => _nodes.Survey(LabelCell.Write(node.Labels), node.Properties, ReserveColumn);

    public override void Survey(GraphEdge edge) => _edges.Survey(edge.Type, edge.Properties, ReserveColumn);

    public override void Begin(GraphContent content)
    {
        _nodes.Begin();
        _edges.Begin();
    }

    public override void Write(GraphNode node) => _nodes.Write([node.Id], LabelCell.Write(node.Labels), node.Properties);

    public override void Write(GraphEdge edge) => _edges.Write([edge.From, edge.To], edge.Type, edge.Properties);

    public override void End()
    {
        _nodes.End();
        _edges.End();
    }
}
