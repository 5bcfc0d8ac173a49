using System.Text.Json.Serialization;

namespace SimGraph.Hosting.Model.Faults;

/// <summary>A value that a test has passed to a stop.</summary>
/// <param name="Type">The assembly-qualified name of its type.</param>
internal sealed record StopArgument(string Type)
{
    /// <summary>A number, a string, an enum value or a time, in the invariant culture; null for any other value.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Text { get; init; }

    /// <summary>The elements of an array, or the fields of an object.</summary>
    public IReadOnlyList<StopArgument?> Parts { get; init; } = [];
}
