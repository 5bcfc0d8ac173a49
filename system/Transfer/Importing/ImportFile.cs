using SimGraph.Transfer.Spooling;

namespace SimGraph.Transfer.Importing;

/// <summary>A file to import.</summary>
/// <param name="Name">The name as the user gave it, for messages.</param>
/// <param name="Format">The file format.</param>
/// <param name="Tag">The node label for a CSV file or vertex list, otherwise the default edge type; may be null.</param>
/// <param name="Open">Opens the file at its start. Called once per pass.</param>
internal sealed record ImportFile(string Name, FileFormat Format, string? Tag, Func<Stream> Open)
{
    /// <summary>The stream that <see cref="Open"/> returns if the file is an upload; null for a stream that may block.</summary>
    public SpoolReader? Spool { get; init; }

    /// <summary>The memory of the import if the file is an upload; null for no limit.</summary>
    public ImportMemory? Memory => Spool?.Memory;

    /// <summary>Must be called before the file is opened.</summary>
    public ValueTask RewindAsync(CancellationToken cancellation) => Spool?.RewindAsync(cancellation) ?? default;

    /// <summary>Must be called between elements.</summary>
    public ValueTask ReadAheadAsync(CancellationToken cancellation) => Spool?.ReadAheadAsync(cancellation) ?? default;
}
