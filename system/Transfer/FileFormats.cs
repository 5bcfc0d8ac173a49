namespace SimGraph.Transfer;

/// <summary>Determines the format of a file from its extension.</summary>
internal static class FileFormats
{
    public const string Compressed = ".gz";

    private static readonly (string End, FileFormat Format)[] Ends =
    [
        (".jsonl", FileFormat.JsonLines),
        (".ndjson", FileFormat.JsonLines),
        (".csv", FileFormat.Csv),
        (".tsv", FileFormat.Csv),
        (".txt", FileFormat.Csv),
        (".graphml", FileFormat.GraphMl),
        (".xml", FileFormat.GraphMl),
        (".v", FileFormat.VertexList),
        (".e", FileFormat.EdgeList),
    ];

    public static FileFormat Of(string name)
    {
        string plain = IsCompressed(name) ? name[..^Compressed.Length] : name;
        foreach ((string end, FileFormat format) in Ends)
        {
            if (plain.EndsWith(end, StringComparison.OrdinalIgnoreCase))
            {
                return format;
            }
        }

        throw new FormatException(
            $"{name}: the format is unknown; the name must end with {string.Join(", ", Ends.Select(static known => known.End))}");
    }

    /// <summary>The cell separator that an export uses for this file name.</summary>
    public static char SeparatorOf(string? name) => name?.EndsWith(".tsv", StringComparison.OrdinalIgnoreCase) is true ? '\t' : ',';

    /// <summary>Whether the file is compressed with gzip.</summary>
    public static bool IsCompressed(string name) => name.EndsWith(Compressed, StringComparison.OrdinalIgnoreCase);
}
