using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Csv;
using SimGraph.Transfer.GraphMl;
using SimGraph.Transfer.Json;

namespace SimGraph.Transfer.Exporting;

/// <summary>
/// Writes a graph in one format. It sees every element twice: a survey pass collects what the header or the table columns need, and a
/// second pass writes.
/// </summary>
internal abstract class GraphFileWriter
{
    // Its entries in a table and in the sorted header, and the text of its declaration, which is buffered with all the others.
    private const int ColumnBytes = 384;
    private const int ColumnBytesPerCharacter = 16;

    /// <summary>Holds the memory of the header.</summary>
    public MemoryLease Memory { get; set; } = MemoryLease.Unlimited;

    /// <summary>Creates the writer for a format.</summary>
    /// <param name="format">The format.</param>
    /// <param name="targets">The output stream; for CSV, one for nodes and one for edges. The streams are not closed.</param>
    /// <param name="names">The file names, if any.</param>
    /// <exception cref="FormatException">The format cannot be exported, or the number of files is wrong.</exception>
    public static GraphFileWriter Of(FileFormat format, IReadOnlyList<Stream> targets, string[]? names = null) => (format, targets) switch
    {
        (FileFormat.JsonLines, [var lines]) => new JsonLinesWriter(lines),
        (FileFormat.GraphMl, [var document]) => new GraphMlWriter(document),
        (FileFormat.Csv, [var nodes, var edges]) =>
            new CsvGraphWriter(nodes, FileFormats.SeparatorOf(names?[0]), edges, FileFormats.SeparatorOf(names?[1])),
        (FileFormat.Csv, _) => throw new FormatException("an export as CSV needs two files: one for nodes, then one for edges"),
        (FileFormat.JsonLines or FileFormat.GraphMl, _) => throw new FormatException("an export in this format needs one file"),
        _ => throw new FormatException("an export is a file of JSON lines (.jsonl), GraphML (.graphml), or two of CSV (.csv)"),
    };

    public abstract void Survey(GraphNode node);

    public abstract void Survey(GraphEdge edge);

    /// <summary>Called after the survey pass, before the first write.</summary>
    public abstract void Begin(GraphContent content);

    /// <summary>Writes a node. All nodes precede the edges.</summary>
    public abstract void Write(GraphNode node);

    public abstract void Write(GraphEdge edge);

    /// <summary>Called after the last element is written.</summary>
    public abstract void End();

    /// <summary>Charges for a column or a key that the survey has found. A graph may have any number of them.</summary>
    protected void ReserveColumn(string key) => Memory.Reserve(ColumnBytes + (ColumnBytesPerCharacter * key.Length));
}
