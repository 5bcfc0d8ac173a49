using System.CommandLine;
using System.Xml.Linq;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using Xunit;

namespace SimGraph.Tests.Soak.TestSuites;

[LinuxOnly("the command test hosts programs")]
public sealed class TestOutputsTests : IDisposable
{
    private const string Header = "# SimGraph baseline 1\n";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private string BaselinePath => Path.Combine(_folder.FullName, "baseline.txt");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Both_files_have_each_outcome_and_can_hold_any_text()
    {
        string text = "<a> & ]]> \0\u001b\uFFFF" + (char)0xD800 + "\U0001F600";
        SuiteReport report = Report(
            Finding("Races", signature: text), Finding($"Late{text}", FindingRank.Warning), Finding("Old") with { IsAccepted = true });
        report = report with { Tests = [.. report.Tests, new("Shop", new("Cart", "Off"), TestVerdict.Skipped, 1, TimeSpan.FromTicks(1))] };

        XElement suite = XElement.Parse(JUnitReport.Write(TestOutcome.Of(report))).Elements().Single();
        Assert.Equal((4, 1, 1), ((int)suite.Attribute("tests")!, (int)suite.Attribute("failures")!, (int)suite.Attribute("skipped")!));
        Assert.Equal(["failure", "system-out", "system-out", "skipped"], suite.Elements().Elements().Select(one => one.Name.LocalName));
        Assert.EndsWith(
            "<a> & ]]> \uFFFD\uFFFD\uFFFD\uFFFD\U0001F600\n  Witnessed: The test fails.\n  reproduce  repeat Races",
            suite.Descendants("failure").Single().Value, StringComparison.Ordinal);

        XElement run = XElement.Parse(TrxReport.Write(TestOutcome.Of(report), report.Elapsed, DateTimeOffset.UnixEpoch));
        string[] Values(string element, string attribute) =>
            [.. run.Descendants(run.Name.Namespace + element).Attributes(attribute).Select(static one => one.Value)];
        Assert.Equal(["Failed", "Passed", "Passed", "NotExecuted"], Values("UnitTestResult", "outcome"));
        Assert.Equal(Values("UnitTest", "id").Distinct(), Values("UnitTestResult", "testId"));
        Assert.Equal(Values("Execution", "id"), Values("UnitTestResult", "executionId"));
    }

    [Fact]
    public void A_finding_without_a_listed_test_is_reported() =>
        Assert.True(TestOutcome.Of(Report(Finding("Races")) with { Tests = [] }).Single().HasFailed);

    [Fact]
    public void A_baseline_accepts_only_the_same_failure_of_the_same_test()
    {
        Open("--baseline", BaselinePath, "--update-baseline")(Report(Finding("A", signature: "a\tb\n"), Finding("B", FindingRank.Warning)));
        SuiteReport report = Open("--baseline", BaselinePath)(Report(
            Finding("A", signature: "a\tb\n"), Finding("A", FindingRank.Warning, "a\tb\n"), Finding("B", FindingRank.Warning),
            Finding("A"), Finding("B"), Finding("B", FindingRank.Warning) with { Assembly = "Other" }));
        Assert.Equal([true, true, true, false, false, false], report.Findings.Select(static finding => finding.IsAccepted));
    }

    [Fact]
    public void An_update_sorts_the_entries_and_keeps_old_ones_with_their_comments()
    {
        File.WriteAllText(BaselinePath, $"{Header}# Why\r\nShop\tCart.B\terror\tFailed lost\r\n# End");
        Open("--baseline", BaselinePath, "--update-baseline")(Report(Finding("C"), Finding("A"), Finding("D", FindingRank.NotSimulated)));
        Assert.Equal(
            $"{Header}Shop\tCart.A\terror\tFailed lost\n# Why\nShop\tCart.B\terror\tFailed lost\nShop\tCart.C\terror\tFailed lost\n# End\n",
            File.ReadAllText(BaselinePath));
    }

    [Theory]
    [InlineData("<Project />", 1)]
    [InlineData("# SimGraph baseline 2\n", 1)]
    [InlineData(Header + "\n<<<<<<< HEAD\n", 3)]
    [InlineData(Header + "Shop\tCart.A\tfatal\tFailed\n", 2)]
    [InlineData(Header + "rule lost-updates POST /a\n", 2)]
    public void A_malformed_baseline_is_an_error_and_is_not_overwritten(string text, int line)
    {
        File.WriteAllText(BaselinePath, text);
        UsageException error = Assert.Throws<UsageException>(() => Open("--baseline", BaselinePath, "--update-baseline"));
        Assert.StartsWith($"{BaselinePath}:{line}: ", error.Message, StringComparison.Ordinal);
        Assert.Equal(text, File.ReadAllText(BaselinePath));
    }

    [Fact]
    public void Unusable_paths_are_refused_before_any_test_runs()
    {
        Assert.Throws<UsageException>(() => Open("--update-baseline"));
        Assert.Throws<UsageException>(() => Open("--baseline", BaselinePath));
        CommandRun.Of([], "test", "--list-tests", "--trx", _folder.FullName).AssertIsUsageError("it is a folder");
        File.WriteAllText(BaselinePath, Header);
        CommandRun.Of([], "test", "--baseline", BaselinePath, "--junit", BaselinePath).AssertIsUsageError("a file of its own");
        Assert.Equal(Header, File.ReadAllText(BaselinePath));
    }

    [Fact]
    public void The_report_comes_before_the_baseline_and_its_findings_stay_open_if_that_fails()
    {
        var baseline = new BaselineFile(BaselinePath, updates: true);
        void BreakBaseline(SuiteReport published)
        {
            Assert.Equal((Header, true), (File.ReadAllText(BaselinePath), published.Findings.Single().FailsCommand));
            File.Delete(BaselinePath);
            Directory.CreateDirectory(BaselinePath);
        }

        (SuiteReport report, UsageException? unsaved) = TestCommand.Accept(Report(Finding("A")), baseline, BreakBaseline, TextWriter.Null);

        Assert.StartsWith($"{BaselinePath} cannot be written", unsaved?.Message, StringComparison.Ordinal);
        Assert.True(report.Findings.Single().FailsCommand);
    }

    [Fact]
    public void A_write_that_fails_leaves_no_temporary_file()
    {
        Directory.CreateDirectory(BaselinePath);
        Assert.Throws<UsageException>(() => new Baseline().Write(BaselinePath));
        Assert.Empty(_folder.GetFiles());
    }

    [Fact]
    public void Each_class_is_in_exactly_one_shard()
    {
        static int ShardOf(string name, string method) =>
            Enumerable.Range(1, 3).Single(number => new Shard(number, 3).Includes(new TestMethod(name, method)));
        string[] classes = [.. Enumerable.Range(0, 30).Select(static number => $"Class{number}")];
        Assert.Equal(classes.Select(static name => ShardOf(name, "A")), classes.Select(static name => ShardOf(name, "B")));
        Assert.Equal([1, 2, 3], classes.Select(static name => ShardOf(name, "A")).Distinct().Order());
    }

    [Theory]
    [InlineData("0/2")]
    [InlineData("3/2")]
    [InlineData("1")]
    [InlineData("")]
    public void A_malformed_shard_is_refused(string text) => Assert.Throws<UsageException>(() => Shard.Parse(text));

    internal static TestFinding Finding(string method, FindingRank rank = FindingRank.Error, string signature = "lost") => new(
        rank, "Shop", new TestRun([new TestMethod("Cart", method)], 7),
        new TestRunResult { Verdict = TestVerdict.Failed, Test = $"Cart.{method}", Signature = signature, Message = signature })
    {
        Failures = 2,
        Runs = 10,
        Command = $"repeat {method}",
    };

    internal static SuiteReport Report(params TestFinding[] findings) => new(
        [.. findings.Select(static one => new TestTotals(one.Assembly, one.Run.Tests[0], TestVerdict.Passed, 10, default)).Distinct()],
        findings, TimeSpan.FromSeconds(1));

    private static Func<SuiteReport, SuiteReport> Open(params string[] arguments)
    {
        var outputs = new TestOutputs();
        var command = new Command("test");
        outputs.Options.ToList().ForEach(command.Add);
        BaselineFile baseline = outputs.OpenBaseline(command.Parse(arguments));
        return report => TestCommand.Accept(report, baseline, static _ => { }, TextWriter.Null).Report;
    }
}
