using SimGraph.Storage.Graph;
using SimGraph.Transfer.Csv;
using SimGraph.Transfer.GraphMl;
using SimGraph.Transfer.Json;

namespace SimGraph.Transfer.Exporting;

/// <summary>
/// Writes a graph in one format. It sees every element twice: first to know what comes, for a header or the columns of a table.
/// </summary>
internal abstract class GraphFileWriter
{
    /// <summary>Makes the writer of a format.</summary>
    /// <param name="format">The format.</param>
    /// <param name="targets">The file; of CSV one for nodes and one for edges. They are not closed.</param>
    /// <param name="names">Of the files, if they have any.</param>
    /// <exception cref="FormatException">Exports are not written in this format, or not to so many files.</exception>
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

    /// <summary>Such a node will come.</summary>
    public abstract void Survey(GraphNode node);

    /// <summary>Such an edge will come.</summary>
    public abstract void Survey(GraphEdge edge);

    /// <summary>Everything was surveyed.</summary>
    public abstract void Begin(GraphContent content);

    /// <summary>Writes a node; all of them come before the edges.</summary>
    public abstract void Write(GraphNode node);

    /// <summary>Writes an edge.</summary>
    public abstract void Write(GraphEdge edge);

    /// <summary>Everything was written.</summary>
    public abstract void End();
}
