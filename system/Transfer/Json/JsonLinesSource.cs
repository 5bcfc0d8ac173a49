using System.Globalization;
using System.Text.Json;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Importing;

namespace SimGraph.Transfer.Json;

/// <summary>Reads the JSON lines of an exported graph, see docs/formats.md.</summary>
internal sealed class JsonLinesSource(ImportFile file) : ImportSource(file)
{
    private static readonly JsonDocumentOptions Options = new() { AllowDuplicateProperties = false };
    private static readonly string[] HeaderMembers = ["format", "version", "nodes", "edges", "indexes"];
    private static readonly string[] IndexMembers = ["index", "key"];
    private static readonly string[] NodeMembers = ["node", "labels", "properties"];
    private static readonly string[] EdgeMembers = ["edge", "from", "to", "type", "properties"];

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

    protected override IEnumerable<SourceEdge?> ReadEdges()
    {
        foreach ((GraphOperation operation, _, long line) in ReadLines(isWhole: true))
        {
            yield return operation is CreateEdge edge
                ? new SourceEdge(edge.From.Id.ToString(), edge.To.Id.ToString(), edge.Type, edge.Properties, line)
                : null;
        }
    }

    private static int OrderOf(GraphOperation operation) => operation switch
    {
        DefineIndex => 0,
        CreateNode => 1,
        _ => 2,
    };

    /// <summary>Reads the lines after the header. The pass that reads them all checks their counts and reports ignored members.</summary>
    private IEnumerable<(GraphOperation Operation, ElementId Id, long Line)> ReadLines(bool isWhole)
    {
        using Stream stream = new Utf8Stream(File);
        JsonLineReader lines = new(stream);
        ReadOnlyMemory<byte> first = Next(lines) ?? throw new ImportException(File.Name, 1, "the file is empty");
        (long nodes, long edges, long indexes) = Checked(lines.Line, () => ReadHeader(first, isWhole));
        long[] counts = new long[3];
        int order = 0;
        while (Next(lines) is { } line)
        {
            (GraphOperation operation, ElementId id) = Checked(lines.Line, () => ReadLine(line, isWhole));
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

    private (long Nodes, long Edges, long Indexes) ReadHeader(ReadOnlyMemory<byte> line, bool reportsIgnored)
    {
        if (line.Span.TrimStart(" \t"u8) is not [(byte)'{', ..])
        {
            throw new FormatException("the file does not begin with the header of JSON lines: for CSV, use format=csv or the name *.csv");
        }

        using JsonDocument document = JsonDocument.Parse(line, Options);
        if (!document.RootElement.TryGetProperty("format", out _))
        {
            throw new FormatException(
                $$"""the header is missing: begin the file with {"format":"{{GraphExport.Format}}","version":{{GraphExport.Version}},"""
                    + "\"nodes\":N,\"edges\":N,\"indexes\":N}, where each N is the number of such lines");
        }

        CheckMembers(document.RootElement, HeaderMembers, reportsIgnored);
        return GraphLine.ReadHeader(document.RootElement);
    }

    private (GraphOperation Operation, ElementId Id) ReadLine(ReadOnlyMemory<byte> line, bool reportsIgnored)
    {
        using JsonDocument document = JsonDocument.Parse(line, Options);
        JsonElement root = document.RootElement;
        string[] members = root.ValueKind != JsonValueKind.Object ? throw new FormatException("the line is not a JSON object")
            : root.TryGetProperty("node", out _) ? NodeMembers
            : root.TryGetProperty("edge", out _) ? EdgeMembers
            : root.TryGetProperty("index", out _) ? IndexMembers
            : throw new FormatException("the line has none of the members 'node', 'edge' and 'index'");
        CheckMembers(root, members, reportsIgnored);
        return GraphLine.Read(root);
    }

    private void CheckMembers(JsonElement line, string[] members, bool reportsIgnored)
    {
        foreach (string member in members)
        {
            if (!line.TryGetProperty(member, out _))
            {
                throw new FormatException($"the line lacks the member '{member}'");
            }
        }

        if (reportsIgnored && line.GetPropertyCount() > members.Length)
        {
            foreach (JsonProperty unknown in line.EnumerateObject().Where(member => !members.Contains(member.Name)))
            {
                Ignore($"members named '{unknown.Name}'");
            }
        }
    }
}
