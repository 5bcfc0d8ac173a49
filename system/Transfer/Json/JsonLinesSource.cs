using System.Globalization;
using System.Text;
using System.Text.Json;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Json;

/// <summary>Reads the JSON lines of an exported graph, see docs/formats.md.</summary>
internal sealed class JsonLinesSource(ImportFile file) : ImportSource(file)
{
    /// <inheritdoc/>
    protected override IEnumerable<IndexDefinition> ReadIndexes()
    {
        foreach ((GraphOperation operation, _, _) in ReadLines(isWhole: false))
        {
            if (operation is not DefineIndex index)
            {
                yield break;
            }

            yield return new IndexDefinition(index.Target, index.Key);
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<SourceNode?> ReadNodes()
    {
        foreach ((GraphOperation operation, ElementId id, long line) in ReadLines(isWhole: false))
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

    /// <inheritdoc/>
    protected override IEnumerable<SourceEdge?> ReadEdges()
    {
        foreach ((GraphOperation operation, _, long line) in ReadLines(isWhole: true))
        {
            yield return operation is CreateEdge edge
                ? new SourceEdge(edge.From.Id.ToString(), edge.To.Id.ToString(), edge.Type, edge.Properties, line)
                : null;
        }
    }

    private static ReadOnlyMemory<byte> WithoutMark(ReadOnlyMemory<byte> line) =>
        line.Span.StartsWith(Encoding.UTF8.Preamble) ? line[Encoding.UTF8.Preamble.Length..] : line;

    private static int OrderOf(GraphOperation operation) => operation switch
    {
        DefineIndex => 0,
        CreateNode => 1,
        _ => 2,
    };

    /// <summary>Reads the lines behind the header; all of them if the file is to be whole.</summary>
    private IEnumerable<(GraphOperation Operation, ElementId Id, long Line)> ReadLines(bool isWhole)
    {
        using Stream stream = new Utf8LinesStream(File.Open());
        JsonLineReader lines = new(stream);
        ReadOnlyMemory<byte> first = Next(lines) ?? throw new ImportException(File.Name, 1, "the file is empty");
        (long nodes, long edges, long indexes) = Parse(lines.Line, WithoutMark(first), GraphLine.ReadHeader);
        long[] counts = new long[3];
        int order = 0;
        while (Next(lines) is { } line)
        {
            (GraphOperation operation, ElementId id) = Parse(lines.Line, line, GraphLine.Read);
            if (OrderOf(operation) < order)
            {
                throw new ImportException(File.Name, lines.Line, "the lines are not in the order indexes, nodes, edges");
            }

            order = OrderOf(operation);
            counts[order]++;
            if (counts[0] > GraphLimits.IndexesMax)
            {
                throw new ImportException(File.Name, lines.Line, $"a graph has at most {GraphLimits.IndexesMax} indexes");
            }

            yield return (operation, id, lines.Line);
        }

        if (isWhole && (counts[0] != indexes || counts[1] != nodes || counts[2] != edges))
        {
            throw new ImportException(
                File.Name, lines.Line, string.Create(
                    CultureInfo.InvariantCulture,
                    $"the header promises {nodes} nodes, {edges} edges and {indexes} indexes, and there are {counts[1]}, {counts[2]} and "
                        + $"{counts[0]}"));
        }
    }

    private ReadOnlyMemory<byte>? Next(JsonLineReader lines)
    {
        try
        {
            while (lines.Read() is { } line)
            {
                if (line.Span.ContainsAnyExcept(" \t\r"u8))
                {
                    return line;
                }
            }

            return default;
        }
        catch (GraphImportException exception)
        {
            throw new ImportException(File.Name, exception.Line, exception.Reason, exception);
        }
    }

    private T Parse<T>(long number, ReadOnlyMemory<byte> line, Func<JsonElement, T> parse) => Checked(number, () =>
    {
        using JsonDocument document = JsonDocument.Parse(line);
        return parse(document.RootElement);
    });
}
