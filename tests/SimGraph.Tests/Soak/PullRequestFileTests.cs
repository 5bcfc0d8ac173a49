using System.Text;
using System.Text.Json.Nodes;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Requests;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Tests.Simulation;
using SimGraph.Tests.Soak.TestSuites;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Tests <c>--sarif</c> and <c>--markdown</c>. .ci/checks/action validates real output against the schema.</summary>
public sealed class PullRequestFileTests : IDisposable
{
    private static readonly Finding Lost = Finding.Of(new Violation(ViolationClass.Safety, "lost", "gone"), "shop");
    private static readonly IScenario[] Scenarios = [new ExplorationScenario("throws", static (_, _) => throw new FormatException("odd"))];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Only_open_findings_are_results_and_the_summary_counts_the_rest()
    {
        SuiteReport report = TestOutputsTests.Report(
            TestOutputsTests.Finding("Late", FindingRank.Warning),
            TestOutputsTests.Finding("Races"),
            TestOutputsTests.Finding("Forbidden", FindingRank.Warning) with { IsForbidden = true },
            TestOutputsTests.Finding("Old") with { IsAccepted = true });
        SearchResults results = TestOutcome.ResultsOf(report);

        Assert.Equal(["error", "error", "warning"], RunOf(results)["results"]!.AsArray().Select(static one => $"{one!["level"]}"));
        Assert.StartsWith("## SimGraph: failed (2 errors, 1 warning, 1 accepted)", MarkdownOf(results), StringComparison.Ordinal);
    }

    [Fact]
    public void A_search_that_has_checked_nothing_does_not_pass()
    {
        SearchResults results =
            TestOutcome.ResultsOf(new SuiteReport([new("Shop", new("Cart", "A|B"), TestVerdict.Skipped, 1, default)], [], default));

        Assert.False((bool)RunOf(results)["invocations"]![0]!["executionSuccessful"]!);
        Assert.Matches(@"(?s)^## SimGraph: inconclusive.*no test passed.*Not checked.*\| Cart.A\\\|B \| Skipped \|", MarkdownOf(results));
    }

    [Fact]
    public void A_fingerprint_depends_only_on_what_a_baseline_lists()
    {
        Finding again = Finding.Of(Lost.Violation with { Message = "other", Step = 9 }, "shop") with
        {
            Rank = FindingRank.Warning,
            Locations = [new("/Cart.cs", 3)],
        };

        Assert.Equal("b523fd03a8809953d739243b0adc474e1bd57d248bc10f0f354e13b2971ac9c0", Fingerprint.Of(again));
        Assert.Equal(2, With(Lost, again, Lost with { Subject = "bank" }).Findings.Count);
    }

    [Fact]
    public void Paths_begin_at_the_root_of_the_repository()
    {
        Directory.CreateDirectory(PathOf(".git"));
        Directory.CreateDirectory(PathOf("a module/.git"));
        SearchResults results = With(Lost with { Locations = [new(PathOf("a module/C#.cs"), 12)] }, Lost with { Subject = "nowhere" });

        IEnumerable<string> places = RunOf(results)["results"]!.AsArray().Select(static one => one!["locations"]![0]!["physicalLocation"]!)
            .Select(static place => $"{place["artifactLocation"]!["uri"]}:{place["region"]?["startLine"]}");
        Assert.Equal(["a%20module/C%23.cs:12", "tests:1"], places);
        Assert.Contains(@"At a module/C\#.cs:12", MarkdownOf(results), StringComparison.Ordinal);
    }

    [Fact]
    public void Text_of_the_user_stays_text_and_loses_its_secrets()
    {
        const string Text = "<b>[a](1) {0}\r```\n# Password=hunter2abc";
        SearchResults results = With(Lost with { Heading = Text, Story = [Text] });
        string message = $"{RunOf(results)["results"]![0]!["message"]!["text"]}";

        Assert.Contains("[a] (1) {{0}}", message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2abc", message + MarkdownOf(results), StringComparison.Ordinal);
        Assert.DoesNotMatch(@"(?m)^(?!    ).*(?<!\\)[<\[`]|^# ", MarkdownOf(results));
    }

    [Fact]
    public void A_summary_of_many_long_findings_fits_the_limit_of_GitHub()
    {
        Finding large = Lost with { Story = [new string('→', 9000)], Command = "simgraph repro 7" };
        string markdown = MarkdownOf(With([.. Enumerable.Range(0, 60).Select(index => large with { Subject = $"{index}" })]));

        Assert.InRange(Encoding.UTF8.GetByteCount(markdown), 1, 1 << 20);
        Assert.Matches(@"simgraph repro 7\n\nAnd \d+ more", markdown);
    }

    [Fact]
    public void Every_rule_has_the_texts_that_code_scanning_requires()
    {
        string[] ids = [.. RequestRules.All.Select(static rule => rule.Name), .. Enum.GetNames<TestVerdict>(), "", "7", new('x', 5000)];
        JsonNode run = RunOf(With([.. ids.Select(static id => Lost with { Rule = id, Subject = id })]));

        JsonNode[] rules = [.. run["tool"]!["driver"]!["rules"]!.AsArray().OfType<JsonNode>()];
        Assert.Equal(run["results"]!.AsArray().Select(static one => $"{one!["ruleId"]}"), rules.Select(static rule => $"{rule["id"]}"));
        Assert.All(rules, static rule =>
        {
            Assert.InRange($"{rule["id"]}".Length, 1, 255);
            Assert.InRange($"{rule["shortDescription"]?["text"]}".Length, 1, 1024);
            Assert.InRange($"{rule["fullDescription"]?["text"]}".Length, 1, 1024);
            Assert.NotEmpty($"{rule["help"]?["text"]}");
        });
    }

    [Fact]
    public void Every_location_has_a_whole_region()
    {
        File.WriteAllText(PathOf("Cart.cs"), "{\n    Add(); \n}");
        SearchResults results = With(
            Lost with { Locations = [new(PathOf("Cart.cs"), 2)] }, Lost with { Subject = "gone", Locations = [new(PathOf("Gone.cs"), 9)] },
            Lost with { Subject = "nowhere" });

        IEnumerable<string> regions = RunOf(results)["results"]!.AsArray()
            .Select(static one => one!["locations"]![0]!["physicalLocation"]!["region"])
            .Select(static one => $"{one?["startLine"]}:{one?["startColumn"]}-{one?["endLine"]}:{one?["endColumn"]}");
        Assert.Equal(["2:5-2:11", "9:1-9:1", "1:1-1:1"], regions);
    }

    [Theory]
    [InlineData("](")]
    [InlineData("\U0001F600")]
    [InlineData("{")]
    public void A_message_fits_an_annotation_with_its_heading_and_its_command(string filler)
    {
        Finding large = Lost with { Story = [string.Concat(Enumerable.Repeat(filler, 9000))], Command = "simgraph repro 7" };
        string message = $"{RunOf(With(large))["results"]![0]!["message"]!["text"]}".Replace("{{", "{", StringComparison.Ordinal);

        Assert.InRange(message.Length, 3000, 4096);
        Assert.Matches("(?s)^error: SAFETY lost.* … .*simgraph repro 7$", message);
    }

    [Theory, Slow]
    [InlineData(5001, 0)]
    [InlineData(500, 3900)]
    public void Findings_beyond_the_limits_of_code_scanning_are_counted_and_errors_stay(int count, int length)
    {
        Finding warning = Lost with { Rank = FindingRank.Warning, Story = [new string('→', length)] };
        SearchResults results = With([.. Enumerable.Range(1, count - 1).Select(index => warning with { Subject = $"{index}" }), Lost]);
        string sarif = new SarifReport(new(PathOf("tests"))).Write(results);

        JsonArray kept = JsonNode.Parse(sarif)!["runs"]![0]!["results"]!.AsArray();
        Assert.InRange(Encoding.UTF8.GetByteCount(sarif), 1, 10_000_000);
        Assert.InRange(kept.Count, 1, 5000);
        Assert.Equal("error", $"{kept[0]!["level"]}");
        Assert.Contains($"\"{count - kept.Count} more findings", sarif, StringComparison.Ordinal);
    }

    [Fact]
    public void The_failure_of_a_scenario_is_at_its_line_and_has_one_fingerprint_for_all_seeds()
    {
        JsonNode Run(string seed)
        {
            CommandRun.Of(
                Scenarios, "run", "--scenario", "throws", "--seeds", "1", "--from", seed, "--shrink-time", "0", "--artifacts", _folder.Path,
                "--sarif", PathOf("s"), "--markdown", PathOf("m"));
            return Assert.Single(JsonNode.Parse(File.ReadAllText(PathOf("s")))!["runs"]![0]!["results"]!.AsArray())!;
        }

        Assert.Equal($"{Run("1")["partialFingerprints"]![Fingerprint.Version]}", (string?)Run("9")["partialFingerprints"]![0]);
        Assert.Matches(@"At .*PullRequestFileTests.cs:\d+", File.ReadAllText(PathOf("m")));
    }

    [Theory]
    [InlineData("run", "--baseline", "kept")]
    [InlineData("run", "--markdown", "kept")]
    [InlineData("run", "--markdown", "no/folder")]
    [InlineData("soak", "--markdown", "kept")]
    [InlineData("soak", "--markdown", "state")]
    public void A_bad_path_is_refused_before_any_file_is_emptied(string command, string option, string sarif)
    {
        File.WriteAllText(PathOf("kept"), "text");
        string[] state = command == "soak" ? ["--state", PathOf("state")] : [];

        CommandRun.Of(Scenarios, [command, "--scenario", "throws", option, PathOf("kept"), "--sarif", PathOf(sarif), .. state])
            .AssertIsUsageError("--sarif");

        Assert.Equal("text", File.ReadAllText(PathOf("kept")));
    }

    [Theory]
    [LinuxOnly("the test writes to /dev/full")]
    [InlineData("throws", "--summary", (int)ViolationClass.Safety)]
    [InlineData("throws", "--junit", (int)ViolationClass.Safety)]
    [InlineData("passes", "--summary", ExitCodes.Usage)]
    [InlineData("passes", "--junit", ExitCodes.Usage)]
    public void A_full_disk_costs_one_file_but_neither_the_findings_nor_their_exit_code(string scenario, string option, int exitCode)
    {
        var run = CommandRun.Of(
            [.. Scenarios, new ExplorationScenario("passes", static (_, _) => Task.CompletedTask)],
            "run", "--scenario", scenario, "--seeds", "1", "--shrink-time", "0", "--artifacts", _folder.Path,
            option, "/dev/full", "--markdown", PathOf("m"));

        Assert.Equal(exitCode, run.ExitCode);
        Assert.StartsWith($"simgraph: {option}: ", run.Error, StringComparison.Ordinal);
        Assert.NotEmpty(File.ReadAllText(PathOf("m")));
    }

    private static SearchResults With(params Finding[] findings) => new([], default) { Findings = findings };

    private string PathOf(string name) => Path.Join(_folder.Path, name);

    private JsonNode RunOf(SearchResults results) => JsonNode.Parse(new SarifReport(new(PathOf("tests"))).Write(results))!["runs"]![0]!;

    private string MarkdownOf(SearchResults results) => new MarkdownReport(new(PathOf("tests"))).Write(results);
}
