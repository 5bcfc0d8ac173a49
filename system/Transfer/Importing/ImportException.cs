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

    /// <summary>
    /// Drops the middle of a long reason, which may quote a cell of several megabytes. The cause is at the start or the end.
    /// </summary>
    private static string Shortened(string reason) =>
        reason.Length <= ReasonLengthMax ? reason : $"{reason[..(ReasonLengthMax / 2)]}...{reason[^(ReasonLengthMax / 2)..]}";
}
