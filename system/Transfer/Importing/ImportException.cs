using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>A file cannot be imported.</summary>
/// <param name="file">The file name.</param>
/// <param name="line">The line number, one-based.</param>
/// <param name="reason">Describes the error.</param>
/// <param name="inner">The parser's exception, if any.</param>
internal sealed class ImportException(string file, long line, string reason, Exception? inner = null)
    : Exception($"{file}, line {line}: {Shortened(reason)}", inner)
{
    private const int ReasonLengthMax = 600;

    /// <summary>Creates the exception for a line that the cluster has refused.</summary>
    public static ImportException Refused(ImportFile file, long line, GraphError error) => Refused(file, line, error switch
    {
        GraphError.TooLarge => "it exceeds a limit of the graph, or a value is too long for an index (4 KiB)",
        GraphError.NoSuchNode => "one of its nodes was deleted while the import ran",
        GraphError.NoSuchEdge => "its edge was deleted while the import ran",
        GraphError.NoSuchIndex => "the index on the key was dropped while the import ran",
        _ => $"{error}",
    });

    /// <inheritdoc cref="Refused(ImportFile, long, GraphError)"/>
    public static ImportException Refused(ImportFile file, long line, string reason) =>
        new(file.Name, line, $"{reason}. What was imported before stays: repeat the import, or import a corrected file with a key");

    /// <summary>
    /// Drops the middle of a long reason, which may quote a cell of several megabytes. The cause is at the start or the end.
    /// </summary>
    private static string Shortened(string reason) =>
        reason.Length <= ReasonLengthMax ? reason : $"{reason[..(ReasonLengthMax / 2)]}...{reason[^(ReasonLengthMax / 2)..]}";
}
