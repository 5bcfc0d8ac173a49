using SimGraph.Transfer.Spooling;

namespace SimGraph.Transfer.Importing;

/// <summary>A file to import.</summary>
/// <param name="Name">As the user gave it, for messages.</param>
/// <param name="Format">How to read it.</param>
/// <param name="Tag">Label of the nodes of a CSV file or vertex list, otherwise the type of edges that have none; or null.</param>
/// <param name="Open">Opens it at its beginning. Called once for each time that the file is read.</param>
internal sealed record ImportFile(string Name, FileFormat Format, string? Tag, Func<Stream> Open)
{
    /// <summary>What <see cref="Open"/> returns if the file is an upload; null for a stream that may block.</summary>
    public SpoolReader? Spool { get; init; }

    /// <summary>To be called before the file is opened.</summary>
    public ValueTask RewindAsync(CancellationToken cancellation) => Spool?.RewindAsync(cancellation) ?? default;

    /// <summary>To be called between two elements.</summary>
    public ValueTask ReadAheadAsync(CancellationToken cancellation) => Spool?.ReadAheadAsync(cancellation) ?? default;
}
