using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Json;

/// <summary>Reads the JSON lines of an exported graph, see docs/database/archive-formats.md.</summary>
internal sealed class JsonLinesSource(ImportFile file) : ImportSource(file)
{
    protected override IEnumerable<IndexDefinition> ReadIndexes()
    {
        foreach ((GraphOperation operation, _, _) in ReadLines(reportsIgnored: false))
        {
            if (operation is not DefineIndex index)
            {
                yield break;
            }

            yield return new IndexDefinition(index.Target, index.Key);
        }
    }

    protected override IEnumerable<SourceNode?> ReadNodes()
    {
        foreach ((GraphOperation operation, ElementId id, long line) in ReadLines(reportsIgnored: false))
        {
            if (operation is CreateNode node)
            {
                yield return new SourceNode(id.ToString(), node.Labels, node.Properties, line);
            }
            else if (operation is CreateEdge)
            {
                yield break;
            }
        }
    }

    protected override IEnumerable<SourceEdge?> ReadEdges()
    {
        foreach ((GraphOperation operation, _, long line) in ReadLines(reportsIgnored: true))
        {
            yield return operation is CreateEdge edge
                ? new SourceEdge(edge.From.Id.ToString(), edge.To.Id.ToString(), edge.Type, edge.Properties, line)
                : null;
        }
    }

    private IEnumerable<(GraphOperation Operation, ElementId Id, long Line)> ReadLines(bool reportsIgnored)
    {
        using Stream stream = new Utf8Stream(File);
        JsonLineReader lines = new(stream);
        ExportParser parser = new(reportsIgnored ? member => Ignore($"members named '{member}'") : null);
        bool isFirst = true;
        while (Next() is (GraphOperation operation, ElementId id))
        {
            yield return (operation, id, lines.Line);
        }

        (GraphOperation, ElementId)? Next()
        {
            try
            {
                while (lines.Read() is { } line)
                {
                    if (!line.Span.ContainsAnyExcept(" \t\r"u8))
                    {
                        continue;
                    }

                    if (isFirst && line.Span.TrimStart(" \t"u8) is not [(byte)'{', ..])
                    {
                        throw new GraphImportException(
                            lines.Line, "the file does not begin with the header of JSON lines: for CSV, use format=csv or the name *.csv");
                    }

                    isFirst = false;
                    if (parser.Parse(line, lines.Line) is { } parsed)
                    {
                        return parsed;
                    }
                }

                parser.Complete(lines.Line);
                return null;
            }
            catch (GraphImportException exception)
            {
                throw new ImportException(File.Name, exception.Line, exception.Reason, exception);
            }
        }
    }
}
