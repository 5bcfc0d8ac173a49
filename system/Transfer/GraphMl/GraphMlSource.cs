using System.Xml;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.GraphMl;

/// <summary>Reads GraphML without nested graphs and hyperedges.</summary>
internal sealed class GraphMlSource(ImportFile file) : ImportSource(file)
{
    protected override IEnumerable<SourceNode?> ReadNodes() => Read(ElementKind.Node, static reader => reader.ReadNode());

    protected override IEnumerable<SourceEdge?> ReadEdges() => Read(ElementKind.Edge, reader => reader.ReadEdge(File.Tag ?? DefaultType));

    private IEnumerable<T?> Read<T>(ElementKind kind, Func<GraphMlReader, T> read)
        where T : struct
    {
        using Utf8Stream stream = new(File);
        using XmlCursor xml = new(File.Name, stream);
        GraphMlReader? reader = null;
        while (xml.Read())
        {
            if (reader is null && xml.Node.NodeType == XmlNodeType.Element)
            {
                reader = new GraphMlReader(xml, kind, what => Ignore(what));
            }

            File.Memory?.Header.Raise(reader?.KeyBytes ?? 0);
            yield return Checked<T?>(xml.Line, () => reader is not null && reader.Visit() ? read(reader) : null);
        }

        if (reader is not { HasGraph: true })
        {
            throw new ImportException(File.Name, 1, "the file has no graph: it is not GraphML");
        }
    }
}
