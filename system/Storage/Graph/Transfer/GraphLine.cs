using System.Globalization;
using System.Text.Json;

namespace SimGraph.Storage.Graph;

/// <summary>Parses the lines of an exported graph; see docs/formats.md. For an invalid line, the parser's exception propagates.</summary>
internal static class GraphLine
{
    /// <summary>Reads the header, which gives the number of nodes, edges and indexes that follow.</summary>
    public static (long Nodes, long Edges, long Indexes) ReadHeader(JsonElement header) =>
        header.GetProperty("format").GetString() == GraphExport.Format && header.GetProperty("version").GetInt32() == GraphExport.Version
            ? (header.GetProperty("nodes").GetInt64(), header.GetProperty("edges").GetInt64(), header.GetProperty("indexes").GetInt64())
            : throw new FormatException($"it is not the header of an export of version {GraphExport.Version}");

    /// <summary>Reads any other line. Returns the operation that recreates it, and its id in the file (default for an index).</summary>
    public static (GraphOperation Operation, ElementId Id) Read(JsonElement root)
    {
        if (root.TryGetProperty("node", out _))
        {
            string[] labels = [.. root.GetProperty("labels").EnumerateArray().Select(static label => label.GetString()!)];
            return (new CreateNode(LabelSet.Of(labels), PropertyJson.Read(root.GetProperty("properties"))), Id(root, "node"));
        }

        if (root.TryGetProperty("edge", out _))
        {
            CreateEdge edge = new(
                Id(root, "from"), Id(root, "to"), root.GetProperty("type").GetString()!,
                PropertyJson.Read(root.GetProperty("properties")));
            return (edge, Id(root, "edge"));
        }

        ElementKind target = root.GetProperty("index").GetString() switch
        {
            "node" => ElementKind.Node,
            "edge" => ElementKind.Edge,
            _ => throw new FormatException("an index is neither on nodes nor on edges"),
        };
        return (new DefineIndex(target, root.GetProperty("key").GetString()!), default);
    }

    private static ElementId Id(JsonElement line, string member) =>
        new(ulong.Parse(line.GetProperty(member).GetString()!, NumberStyles.None, CultureInfo.InvariantCulture));
}
