using System.Text.Json.Nodes;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// The tables of the keys of <c>x-simgraph</c>, from the descriptions in its JSON schema. ComposeSchemaTests compares that schema with the
/// reader.
/// </summary>
internal static class ComposeKeyTables
{
    /// <summary>The comment of the keys that share one row, because the help of their options explains them.</summary>
    private const string OptionComment = "Also an option of simgraph host.";

    public static IEnumerable<string> OfSystem() => GeneratedRegion.WithLinks(
        TableOf("system"),
        ("the phase", "#phases-of-a-run"),
        ("random faults", "#random-faults"),
        ("rolling upgrades", "#rolling-upgrades"),
        ("kinds of faults", "fault-model.md#kinds-of-faults"),
        ("a script", "#scripts"),
        ("model", "histories.md"),
        ("run's history", "#histories"),
        ("services that cannot be simulated", "#services-that-cannot-be-simulated"));

    public static IEnumerable<string> OfService() => GeneratedRegion.WithLinks(
        TableOf("service"),
        ("its image", "servers.md#container-images"),
        ("runs as a native program", "servers.md#net-services-with-native-libraries"),
        ("streaming replica", "servers.md#failover"),
        ("may give up", "#exits-and-restarts"));

    public static IEnumerable<string> OfStep() => GeneratedRegion.WithLinks(
        TableOf("step"),
        ("The event", "#events"),
        ("this kind", "fault-model.md#kinds-of-faults"),
        ("failover", "servers.md#failover"));

    private static IEnumerable<string> TableOf(string definition)
    {
        JsonNode schema = JsonNode.Parse(File.ReadAllText(RepositoryFiles.Find("docs", "x-simgraph.schema.json")))!;
        IEnumerable<string> rows =
            from key in schema["definitions"]![definition]!["properties"]!.AsObject()
            group $"`{key.Key}`" by MeaningOf(key.Key, key.Value!) into keys
            select $"| {string.Join(", ", keys)} | {keys.Key} |";

        return ["| Key | Meaning |", "|---|---|", .. rows];
    }

    private static string MeaningOf(string key, JsonNode schema)
    {
        if ((string?)schema["$comment"] != OptionComment)
        {
            return (string?)schema["description"] ?? throw new InvalidDataException($"The key '{key}' needs a description in the schema.");
        }

        bool isOption = DocumentationTests.CreateApp().Build().Subcommands.Single(static command => command.Name == "host")
            .Options.Any(option => option.Name == $"--{key}");
        Assert.True(isOption, $"The schema says that '{key}' is an option, but simgraph host has no --{key}.");
        return "As the options of `simgraph host` with these names.";
    }
}
