using System.Text;
using System.Text.Json;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Storage.Graph;
using SimGraph.Transfer;
using SimGraph.Transfer.Exporting;
using SimGraph.Transfer.Importing;

namespace SimGraph.Tests.Transfer;

/// <summary>In-memory files for importing into and exporting from a store.</summary>
internal static class TransferFiles
{
    public static ImportFile Of(string name, string text, string? tag = null) => Of(name, Encoding.UTF8.GetBytes(text), tag);

    public static ImportFile Of(string name, byte[] content, string? tag = null) =>
        new(name, FileFormats.Of(name), tag, () => new MemoryStream(content, writable: false));

    public static async Task<ImportSummary> ImportAsync(StoreUnderTest store, params ImportFile[] files) =>
        await new GraphImporter([new StoreConnection(store)]).ImportAsync(files, name: null, CancellationToken.None);

    public static async Task<ImportFile[]> ExportAsync(StoreUnderTest store, FileFormat format)
    {
        string[] names = format switch
        {
            FileFormat.JsonLines => ["graph.jsonl"],
            FileFormat.GraphMl => ["graph.graphml"],
            _ => ["nodes.csv", "edges.csv"],
        };
        MemoryStream[] files = [.. names.Select(static _ => new MemoryStream())];
        using LsmSnapshot snapshot = store.Tree.TakeSnapshot();
        await new GraphScan(store.Store, snapshot).WriteAsync(GraphFileWriter.Of(format, files), CancellationToken.None);
        return [.. names.Zip(files, static (name, file) => Of(name, file.ToArray()))];
    }

    /// <summary>Returns the lines of a JSON lines export, with ids replaced by element positions.</summary>
    public static async Task<string[]> ContentAsync(StoreUnderTest store)
    {
        ImportFile[] exported = await ExportAsync(store, FileFormat.JsonLines);
        using StreamReader reader = new(exported[0].Open());
        return GraphTransferTests.Renumbered((await reader.ReadToEndAsync()).TrimEnd('\n').Split('\n'));
    }

    /// <summary>Returns a short line for each node and edge.</summary>
    public static async Task<string[]> DescribeAsync(StoreUnderTest store) =>
        [.. (await ContentAsync(store)).Where(static line => !line.StartsWith('{')).Select(Describe)];

    private static string Describe(string line)
    {
        string[] parts = line.Split(',', 2);
        using JsonDocument document = JsonDocument.Parse($"{{{parts[1]}");
        IEnumerable<string> start = parts[0].Split(' ') is ["edge", _, string from, string to]
            ? [$"{from}>{to}", document.RootElement.GetProperty("type").GetString()!]
            : document.RootElement.GetProperty("labels").EnumerateArray().Select(static label => $":{label}");
        IEnumerable<string> properties =
            from property in document.RootElement.GetProperty("properties").EnumerateObject()
            let value = property.Value.EnumerateObject().Single()
            select $"{property.Name}={(value.Name == "text" ? value.Value.GetString() : $"{value.Name}:{value.Value.GetRawText()}")}";
        return string.Join(' ', start.Concat(properties));
    }
}
