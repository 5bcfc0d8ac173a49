using System.Text.Json.Serialization;

namespace SimGraph.Soak.Database;

/// <summary>A row of <c>properties/planted/index.json</c>: a patch, and what is expected to find it.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PlantedDefect
{
    /// <summary>The patch's file name without its extension: the id, a dash, and a short description.</summary>
    public required string Patch { get; init; }

    public required string Title { get; init; }

    /// <summary>The scenarios to explore. Empty if no run can reveal the defect, in which case <see cref="Test"/> does.</summary>
    public IReadOnlyList<string> Scenarios
    {
        get;

        // The generated JSON reader sets omitted properties to null.
        init => field = value ?? [];
    } = [];

    /// <summary>The class and name of the failing test, for a defect that only a test reveals.</summary>
    public string? Test { get; init; }

    /// <summary>If the test is a theory, the trait <c>case</c> of its row that must fail.</summary>
    public string? Case { get; init; }

    /// <summary>The options with which <c>simgraph states</c> finds the defect too; null if it is not expected to.</summary>
    public string? States { get; init; }

    /// <summary>Why no run reveals the defect.</summary>
    public string? Note { get; init; }

    /// <summary>The row in the catalogue of defects. Several patches may be variants of the same defect.</summary>
    [JsonIgnore]
    public string Id => Patch.Split('-')[0];
}
