using System.Collections.Immutable;

namespace SimGraph.Http;

/// <summary>The status and headers of a response.</summary>
/// <param name="Status">The status code, such as 200.</param>
/// <param name="ContentType">The media type of the body; null if there is no body.</param>
/// <param name="Length">The length of the body in bytes; null for a stream of unknown length.</param>
public sealed record HttpHead(int Status, string? ContentType, long? Length)
{
    /// <summary>Additional headers.</summary>
    public ImmutableArray<KeyValuePair<string, string>> Headers { get; init; } = [];
}
