using System.Text.Json.Nodes;
using System.Xml.Linq;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>However a command ends, its result files describe it, and do not look like a pass.</summary>
public sealed class ResultFileTests : IDisposable
{
    private static readonly string[] Formats = ["junit", "trx", "sarif", "markdown"];
    private static readonly IScenario Passes = new ExplorationScenario("subject", static (_, _) => Task.CompletedTask);

    private readonly TemporaryFolder _folder = new();

    public ResultFileTests() => Directory.CreateDirectory(_folder.Path);

    private string[] Options => [.. Formats.SelectMany(format => new[] { $"--{format}", PathOf(format) }), "--artifacts", _folder.Path];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("run --scenario absent", "absent")]
    [InlineData("run --seeds many", "many")]
    [InlineData("run --unknown", "unrecognized")]
    [InlineData("run --scenario subject --baseline absent", "there is no file absent")]
    [InlineData("run --scenario subject --summary absent/file", "there is no folder")]
    [InlineData("explore --scenario absent", "absent")]
    [InlineData("soak --scenario absent", "absent")]
    [InlineData("soak --postgres nonsense", "postgres")]
    public void A_mistake_replaces_the_results_of_an_earlier_pass(string command, string cause)
    {
        PassOnce();

        CommandRun.Of([Passes], [.. command.Split(' '), .. Options]).AssertIsUsageError(cause);

        AssertAllSay(cause);
    }

    [Theory]
    [LinuxOnly("these commands host programs")]
    [InlineData("test Absent.csproj", "there is no file or folder", "report.html")]
    [InlineData("test Absent.csproj --shard 2/3", "there is no file or folder", "report-2-of-3.html")]
    [InlineData("test --logger html", "there are: trx", "report.html")]
    [InlineData("test --logger trx --results-directory .", "the same format", "report.html")]
    [InlineData("test --seeds many", "many", "report.html")]
    [InlineData("host absent.yaml", "absent.yaml", null)]
    public void A_project_that_cannot_run_replaces_the_earlier_results_and_the_page(string command, string cause, string? page)
    {
        PassOnce();
        File.WriteAllText(PathOf(page ?? "other"), ResultFile.Page("", "").WithoutResults(new(0, "earlier")));
        string[] words = [.. command.Split(' ').Select(word => word == "." ? _folder.Path : word)];

        CommandRun.Of([], [.. words, .. Options]).AssertIsUsageError(cause);

        AssertAllSay(cause);
        Assert.Contains(page is null ? "earlier" : cause, Read(page ?? "other"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--junit", "<configuration />")]
    [InlineData("--trx", "<?xml version=\"1.0\"?>\n<configuration />")]
    [InlineData("--markdown", "# Shop")]
    [InlineData("--sarif", "{\n  \"Logging\": {}\n}")]
    [InlineData("--summary", "{\n  \"Logging\": {}\n}")]
    public void A_wrong_command_line_keeps_a_file_of_another_kind(string option, string text)
    {
        File.WriteAllText(PathOf("own"), text);

        CommandRun.Of([], "run", option, PathOf("own"), "--seeds", "many").AssertIsUsageError("many");

        Assert.Equal(text, Read("own"));
    }

    [Theory]
    [InlineData("host FILE --junit FILE", "compose.yaml", "a file of its own")]
    [InlineData("soak --merge FILE --html FILE", "other.db", "a file of its own")]
    [InlineData("test --junit FILE", "Shop.csproj", "names code")]
    [InlineData("test --faults --markdown FILE", "Shop.slnx", "names code")]
    [InlineData("test --trx FILE", "Shop.Tests.dll", "names code")]
    public void No_input_becomes_a_result_file(string command, string name, string cause)
    {
        File.WriteAllText(PathOf(name), "input");
        string[] words = [.. command.Split(' ').Select(word => word == "FILE" ? PathOf(name) : word)];

        CommandRun.Of([], [.. words, "--artifacts", _folder.Path]).AssertIsUsageError(cause);

        Assert.Equal("input", Read(name));
    }

    [Fact]
    public void Until_the_last_campaign_has_ended_the_files_are_those_that_a_kill_should_leave()
    {
        PassOnce();
        Dictionary<string, Dictionary<string, string>> seen = [];
        IScenario Watching(string name) => new ExplorationScenario(name, (_, _) =>
        {
            seen[name] = Formats.Append("summary").ToDictionary(static format => format, Read);
            return Task.CompletedTask;
        });

        var run = CommandRun.Of(
            [Watching("cluster"), Watching("consensus")],
            ["run", "--time", "1h", "--from", $"{ulong.MaxValue - 2}", "--jobs", "1", "--summary", PathOf("summary"), .. Options]);

        Assert.Equal(0, run.ExitCode);
        Assert.All(Formats.Append("summary"), format => Assert.DoesNotContain("did not finish", Read(format), StringComparison.Ordinal));
        Assert.Equal(["consensus", "cluster"], seen.Keys);
        Assert.All(seen.Values, static texts => AssertAllSay("was killed", format => texts[format]));
        Assert.All(seen.Values, static texts => Assert.Equal(7, (int)JsonNode.Parse(texts["summary"])!["exitCode"]!));
    }

    [Fact]
    public void An_interrupted_search_is_no_pass()
    {
        using var interrupt = new CancellationTokenSource();
        IScenario scenario = new ExplorationScenario("subject", (world, _) =>
        {
            if (world.Options.Seed > 2)
            {
                interrupt.Cancel();
            }

            return Task.CompletedTask;
        });

        var run = CommandRun.Of([scenario], interrupt.Token, ["run", "--scenario", "subject", "--time", "1h", "--jobs", "1", .. Options]);

        Assert.Equal(ExitCodes.Interrupted, run.ExitCode);
        AssertAllSay("interrupted");
    }

    [Fact]
    public void An_unexpected_exception_keeps_the_findings_so_far()
    {
        var formats = new FormatArguments();
        var root = new System.CommandLine.RootCommand();
        formats.Options.ToList().ForEach(root.Add);
        var terminal = Terminal.Of(TextWriter.Null, TextWriter.Null, isInteractive: false, CancellationToken.None);
        root.Action = new ReportingAction(terminal, formats.FilesOf, static (_, files) =>
        {
            files.Publish(new SearchResults([new("Shop", "Cart", "Adds", default)], default));
            throw new InvalidCastException("odd");
        });

        Assert.Equal(ExitCodes.Harness, SimGraphApp.Invoke("simgraph", () => root, Options[..^2], terminal));

        AssertAllSay("InvalidCastException: odd");
        Assert.Contains("name=\"Adds\"", Read("junit"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("baseline")]
    [InlineData("summary")]
    public void A_file_that_fails_late_costs_no_report_and_prevents_a_pass(string option)
    {
        IScenario scenario = new ExplorationScenario("subject", (world, _) =>
        {
            if (File.Exists(PathOf(option)))
            {
                File.Delete(PathOf(option));
                Directory.CreateDirectory(PathOf(option));
            }

            if (world.Options.Seed == 1)
            {
                world.Fail(ViolationClass.Safety, "test.known", "fails");
            }

            return Task.CompletedTask;
        });
        string[] files = ["--baseline", PathOf("baseline"), "--update-baseline", "--summary", PathOf("summary"), .. Options];

        CommandRun.Of([scenario], ["run", "--scenario", "subject", "--seeds", "2", "--jobs", "1", .. files]).AssertIsUsageError(option);

        AssertAllSay(option);
        Assert.Contains("Accepted: test.known", Read("junit"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shrink 1 --scenario subject --summary", "nothing to shrink|subject")]
    [InlineData("soak --scenario absent --html", "absent")]
    [InlineData("run --scenario absent --summary", "absent")]
    public void Other_reports_name_the_mistake_too(string command, string cause)
    {
        File.WriteAllText(PathOf("report"), "earlier");

        CommandRun.Of([Passes], [.. command.Split(' '), PathOf("report")]).AssertIsUsageError();

        Assert.Matches($"did not finish: .*({cause})", Read("report"));
        Assert.Null(RunSummary.TryRead(PathOf("report")));
    }

    private static void AssertAllSay(string cause, Func<string, string> read)
    {
        Assert.Contains(XElement.Parse(read("junit")).Descendants("failure"), one => one.Value.Contains(cause, StringComparison.Ordinal));

        XElement trx = XElement.Parse(read("trx"));
        Assert.Equal("Failed", (string?)trx.Element(trx.Name.Namespace + "ResultSummary")!.Attribute("outcome"));
        Assert.Contains(cause, trx.Value, StringComparison.Ordinal);

        JsonNode invocation = JsonNode.Parse(read("sarif"))!["runs"]![0]!["invocations"]![0]!;
        Assert.False((bool)invocation["executionSuccessful"]!);
        Assert.Contains(cause, (string?)invocation["toolExecutionNotifications"]![0]!["message"]!["text"], StringComparison.Ordinal);

        Assert.StartsWith("## SimGraph: inconclusive", read("markdown"), StringComparison.Ordinal);
        Assert.Contains(cause, read("markdown"), StringComparison.Ordinal);
    }

    private void AssertAllSay(string cause) => AssertAllSay(cause, Read);

    private void PassOnce()
    {
        Assert.Equal(0, CommandRun.Of([Passes], ["run", "--scenario", "subject", "--seeds", "1", .. Options]).ExitCode);
        Assert.StartsWith("## SimGraph: passed", Read("markdown"), StringComparison.Ordinal);
    }

    private string Read(string name) => File.ReadAllText(PathOf(name));

    private string PathOf(string name) => Path.Join(_folder.Path, name);
}
