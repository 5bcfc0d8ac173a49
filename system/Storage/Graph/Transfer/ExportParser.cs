using System.Globalization;
using System.Text.Json;
using SimGraph.Storage.Budgets;

namespace SimGraph.Storage.Graph;

/// <summary>
/// Parses and checks the JSON lines of one exported graph, see docs/database/archive-formats.md. Every import of that format uses it.
/// </summary>
/// <param name="unknownMember">Receives the name of each JSON member that the format does not have.</param>
internal sealed class ExportParser(Action<string>? unknownMember = null)
{
    // Measuring costs a pass over the line, and a shorter one needs little memory whatever it holds.
    private const int MeasuredBytesMin = 128 * 1024;

    private static readonly JsonDocumentOptions Options = new() { AllowDuplicateProperties = false };

    private Counts? _announced;
    private Counts _seen;

    /// <summary>Returns the operation that recreates the line and the element's id in the file, or null for the header.</summary>
    /// <exception cref="GraphImportException">The line is malformed or out of order.</exception>
    public (GraphOperation Operation, ElementId Id)? Parse(ReadOnlyMemory<byte> line, long number)
    {
        try
        {
            using JsonFootprint footprint = line.Length > MeasuredBytesMin ? JsonFootprint.Of(line.Span) : default;
            using JsonDocument document = JsonDocument.Parse(line, Options);
            JsonElement root = document.RootElement;
            if (root.ValueKind != JsonValueKind.Object)
            {
                throw new FormatException("the line is not a JSON object");
            }

            if (_announced is null)
            {
                _announced = ReadHeader(root);
                return null;
            }

            (GraphOperation Operation, ElementId Id) parsed = ReadLine(root);
            _seen = parsed.Operation switch
            {
                CreateEdge => _seen with { Edges = _seen.Edges + 1 },
                CreateNode when _seen.Edges == 0 => _seen with { Nodes = _seen.Nodes + 1 },
                DefineIndex when _seen is { Nodes: 0, Edges: 0 } => _seen with { Indexes = _seen.Indexes + 1 },
                _ => throw new FormatException("the lines are not in the order indexes, nodes, edges"),
            };
            return _seen.Indexes <= GraphLimits.IndexesMax
                ? parsed
                : throw new FormatException($"a graph has at most {GraphLimits.IndexesMax} indexes");
        }
        catch (Exception exception) when (exception is JsonException or FormatException or ArgumentException or InvalidOperationException
            or KeyNotFoundException or OverflowException)
        {
            throw new GraphImportException(number, exception.Message.TrimEnd('.'), exception);
        }
    }

    /// <summary>Call this at the end of the file.</summary>
    /// <exception cref="GraphImportException">The file does not have the lines that its header announces.</exception>
    public void Complete(long number)
    {
        Counts announced = _announced ?? throw new GraphImportException(1, "the file is empty");
        if (_seen != announced)
        {
            throw new GraphImportException(number, string.Create(
                CultureInfo.InvariantCulture,
                $"the header promises {announced.Nodes} nodes, {announced.Edges} edges and {announced.Indexes} indexes, and there are "
                    + $"{_seen.Nodes}, {_seen.Edges} and {_seen.Indexes}"));
        }
    }

    private static ElementId Id(JsonElement line, string member) =>
        new(ulong.Parse(line.GetProperty(member).GetString()!, NumberStyles.None, CultureInfo.InvariantCulture));

    private Counts ReadHeader(JsonElement header)
    {
        if (!header.TryGetProperty("format", out JsonElement format))
        {
            throw new FormatException(
                $$"""the header is missing: begin the file with {"format":"{{GraphExport.Format}}","version":{{GraphExport.Version}},"""
                    + "\"nodes\":N,\"edges\":N,\"indexes\":N}, where each N is the number of such lines");
        }

        CheckMembers(header, "format", "version", "nodes", "edges", "indexes");
        return format.GetString() == GraphExport.Format && header.GetProperty("version").GetInt32() == GraphExport.Version
            ? new(header.GetProperty("nodes").GetInt64(), header.GetProperty("edges").GetInt64(), header.GetProperty("indexes").GetInt64())
            : throw new FormatException($"it is not the header of an export of version {GraphExport.Version}");
    }

    private (GraphOperation Operation, ElementId Id) ReadLine(JsonElement line)
    {
        if (line.TryGetProperty("node", out _))
        {
            CheckMembers(line, "node", "labels", "properties");
            string[] labels = [.. line.GetProperty("labels").EnumerateArray().Select(static label => label.GetString()!)];
            return (new CreateNode(LabelSet.Of(labels), PropertyJson.Read(line.GetProperty("properties"))), Id(line, "node"));
        }

        if (line.TryGetProperty("edge", out _))
        {
            CheckMembers(line, "edge", "from", "to", "type", "properties");
            CreateEdge edge = new(
                Id(line, "from"), Id(line, "to"), line.GetProperty("type").GetString()!,
                PropertyJson.Read(line.GetProperty("properties")));
            return (edge, Id(line, "edge"));
        }

        if (!line.TryGetProperty("index", out JsonElement index))
        {
            throw new FormatException("the line has none of the members 'node', 'edge' and 'index'");
        }

        CheckMembers(line, "index", "key");
        ElementKind target = index.GetString() switch
        {
            "node" => ElementKind.Node,
            "edge" => ElementKind.Edge,
            _ => throw new FormatException("an index is neither on nodes nor on edges"),
        };
        return (new DefineIndex(target, line.GetProperty("key").GetString()!), default);
    }

    private void CheckMembers(JsonElement line, params ReadOnlySpan<string> members)
    {
        foreach (string member in members)
        {
            if (!line.TryGetProperty(member, out _))
            {
                throw new FormatException($"the line lacks the member '{member}'");
            }
        }

        if (unknownMember is not null && line.GetPropertyCount() > members.Length)
        {
            foreach (JsonProperty member in line.EnumerateObject())
            {
                if (!members.Contains(member.Name))
                {
                    unknownMember(member.Name);
                }
            }
        }
    }

    private readonly record struct Counts(long Nodes, long Edges, long Indexes);
}
