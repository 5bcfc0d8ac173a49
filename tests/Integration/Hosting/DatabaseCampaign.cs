using System.Text.Json.Nodes;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs <c>simgraph test --faults</c> on tests/Programs/DatabaseTests, once for all tests that read its results.</summary>
public sealed class DatabaseCampaign(PatchingFixture fixture) : IDisposable
{
    private const string Sarif = "findings.sarif";
    private const string Filter = "ClassName~AccountTests|ClassName~TransferTests";

    private HostedTool? _tool;
    private string? _report;

    /// <summary>Its folder has the recordings of the campaign.</summary>
    internal HostedTool Tool => _tool ??= new(fixture);

    public void Dispose() => _tool?.Dispose();

    /// <summary>Returns the output of the command. The tests of a class run one at a time, so only the first one executes it.</summary>
    internal async Task<string> RunOnceAsync()
    {
        InstalledPrograms.RequireServer("postgres");
        string tests = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        string compose = RepositoryFiles.Find("tests", "Programs", "DatabaseTests", "compose.yaml");
        return _report ??= await Tool.RunAsync(
            2, "test", tests, "--compose", compose, "--faults", "--seeds", "1", "--jobs", "1", "--filter", Filter, "--sarif", Sarif,
            "--verbose");
    }

    /// <summary>Returns the file, the rule and the rank of each finding.</summary>
    internal async Task<IEnumerable<string>> FindingsAsync()
    {
        await RunOnceAsync();
        JsonNode log = JsonNode.Parse(await File.ReadAllTextAsync(Path.Join(Tool.Folder, Sarif)))!;
        return from result in log["runs"]![0]!["results"]!.AsArray()
               let file = (string?)result["locations"]![0]!["physicalLocation"]!["artifactLocation"]!["uri"]
               select $"{Path.GetFileName(file)} {result["ruleId"]} {result["level"]}";
    }

    /// <summary>Returns the indented lines below the first error whose title has this text.</summary>
    internal async Task<string[]> StoryAsync(string title)
    {
        string[] lines = (await RunOnceAsync()).Split('\n');
        IEnumerable<string> finding = lines.SkipWhile(
            line => !line.StartsWith("error: ", StringComparison.Ordinal) || !line.Contains(title, StringComparison.Ordinal));
        return [.. finding.Skip(1).TakeWhile(static line => line.StartsWith(' ')).Select(static line => line.Trim())];
    }
}
