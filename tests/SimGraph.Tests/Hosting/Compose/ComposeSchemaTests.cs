using System.Text.Json.Nodes;
using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Rules.Exceptions;
using Xunit;

namespace SimGraph.Tests.Hosting.Compose;

public sealed class ComposeSchemaTests
{
    private readonly JsonNode _definitions =
        JsonNode.Parse(File.ReadAllText(RepositoryFiles.Find("docs", "x-simgraph.schema.json")))!["definitions"]!;

    [Fact]
    public void The_schema_and_the_reader_have_the_same_keys()
    {
        var schema = new Dictionary<string, string[]>
        {
            ["/services/*/x-simgraph"] = KeysOf(_definitions["service"]),
            ["/x-simgraph"] = KeysOf(_definitions["system"]),
            ["/x-simgraph/replace/*"] = KeysOf(_definitions["program"]!["anyOf"]![1]),
            ["/x-simgraph/script"] = [.. KeysOf(_definitions["script"]), .. KeysOf(_definitions["step"])],
            ["/x-simgraph/script/after"] = KeysOf(_definitions["event"]),
            ["/x-simgraph/script/steps"] = KeysOf(_definitions["step"]),
        };
        Assert.Equal(
            ComposeKeys.ByPath.Where(static path => path.Key.Contains(ComposeKeys.Extension, StringComparison.Ordinal) && path.Value != "*")
                .SelectMany(static path => path.Value.Split(' '), static (path, key) => $"{path.Key} {key}").Order(),
            schema.SelectMany(static path => path.Value, static (path, key) => $"{path.Key} {key}").Order());
    }

    // The reference explains these in sentences and examples. Its tables of the other keys are generated from the schema.
    [Fact]
    public void The_reference_names_the_keys_of_programs_scripts_and_events()
    {
        string reference = File.ReadAllText(RepositoryFiles.Find("docs", "reference", "compose-reference.md"));
        JsonNode?[] mappings = [_definitions["program"]!["anyOf"]![1], _definitions["script"], _definitions["event"]];

        Assert.All(mappings.SelectMany(KeysOf), key => Assert.Matches($"[`{{ ]{key}[`:]", reference));
    }

    [Fact]
    public void The_schema_and_the_reader_have_the_same_values()
    {
        Assert.Equal(ScriptReader.FaultNames, ValuesOf(_definitions["fault"]));
        Assert.Equal(HostedChecks.All, ValuesOf(_definitions["check"]));
        Assert.Equal(SystemReader.HistoryModels, ValuesOf(_definitions["system"]!["properties"]!["history"]));
        Assert.Equal(ComposeNode.NamesOf<ScriptPhase>(), ValuesOf(_definitions["script"]!["properties"]!["phase"]));
    }

    private static string[] KeysOf(JsonNode? mapping) => [.. mapping!["properties"]!.AsObject().Select(static property => property.Key)];

    private static IEnumerable<string> ValuesOf(JsonNode? choice) => choice!["anyOf"]![0]!["enum"]!.AsArray().GetValues<string>();
}
