// Script/data.js describes these types for the page's script.
// A campaign has one page, because a CI system cannot show a folder of pages as one file, and a page for each finding could not say what
// has passed. A library for diagrams would be larger than the whole viewer, and would parse the users' text.

using System.Text.Json;
using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>The content of the page of a campaign of tests.</summary>
/// <param name="Title">Names the test assemblies.</param>
/// <param name="Summary">The totals, followed by what was and was not checked. Empty for the page of a single finding.</param>
/// <param name="Findings">By rank.</param>
internal sealed record SuitePage(string Title, IReadOnlyList<string> Summary, IReadOnlyList<PageFinding> Findings)
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Converters = { new CleanText(), new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>The lists of tests that follow the summary.</summary>
    public IReadOnlyList<NameList> Lists { get; init; } = [];

    /// <summary>The columns of the table of routes.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    public IReadOnlyList<PageRoute> Routes { get; init; } = [];

    public string ToHtml() => RunPage.Write(
        Title, [Title, .. Summary, .. Findings.Select(static finding => $"{finding.Rank}: {finding.Title}")],
        PageData.Compress(json => JsonSerializer.Serialize(json, this, Options)));

    private sealed class CleanText : JsonConverter<string>
    {
        public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetString();

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(PageStrings.Clean(value));
    }
}
