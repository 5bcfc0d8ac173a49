namespace SimGraph.Transfer.Importing;

/// <summary>A file cannot be imported.</summary>
/// <param name="file">Its name.</param>
/// <param name="line">The line, from 1.</param>
/// <param name="reason">What is wrong with it.</param>
/// <param name="inner">What a reader said.</param>
internal sealed class ImportException(string file, long line, string reason, Exception? inner = null)
    : Exception($"{file}, line {line}: {Shortened(reason)}", inner)
{
    private const int ReasonLengthMax = 600;

    /// <summary>The line, from 1.</summary>
    public long Line => line;

    /// <summary>A reason quotes the file, and a cell may have megabytes. The cause is at the beginning or at the end.</summary>
    private static string Shortened(string reason) =>
        reason.Length <= ReasonLengthMax ? reason : $"{reason[..(ReasonLengthMax / 2)]}...{reason[^(ReasonLengthMax / 2)..]}";
}
