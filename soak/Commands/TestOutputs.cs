using System.CommandLine;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Commands;

/// <summary>The options of <c>simgraph test</c> for CI: shards, the baseline and report files.</summary>
internal sealed class TestOutputs
{
    private readonly ResultArguments _results = new("run only its part of the test classes, and of the routes of --faults");
    private readonly LoggerArguments _loggers = new();
    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("Folder for recordings and report.html.");

    public IEnumerable<Option> Options => [.. _results.Options, .. _loggers.Options, _artifacts];

    /// <summary>Empty until <see cref="Open"/>.</summary>
    public Baseline Baseline { get; private set; } = new();

    /// <exception cref="UsageException">The value is malformed.</exception>
    public Shard ShardOf(ParseResult parsed) => _results.ShardOf(parsed);

    public string FolderOf(ParseResult parsed) => parsed.GetRequiredValue(_artifacts);

    /// <summary>Reads the baseline and creates the files before the tests run, so that a bad path fails immediately.</summary>
    /// <returns>A function that marks the accepted findings of a report, writes all files, and returns the marked report.</returns>
    /// <exception cref="UsageException">A file cannot be read or written, or the baseline is malformed.</exception>
    public Func<SuiteReport, SuiteReport> Open(ParseResult parsed, FindingFiles recordings, TextWriter output)
    {
        ResultFiles files = _results.Open(parsed, logged: _loggers.FilesOf(parsed));
        Baseline = files.Baseline;
        return report =>
        {
            files.Update(report.Findings.Select(FindingText.Describe), output);
            report = SuiteBaseline.Apply(files.Baseline, report);
            report = recordings.SaveRecordings(report, output);
            List<string> problems = files.Write(TestOutcome.ResultsOf(report));
            return problems is [] ? report : report with { Mistake = $"{report.Mistake} {string.Join("; ", problems)}".TrimStart() };
        };
    }
}
