using System.CommandLine;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Viewer.Suites;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;

namespace SimGraph.Soak.Commands.Tests;

/// <summary>The options of <c>simgraph test</c> for CI: shards, the baseline and report files.</summary>
internal sealed class TestOutputs
{
    private const string Page = "report.html";

    private readonly ResultArguments _results = new("run only its part of the test classes, and of the routes of --faults");
    private readonly LoggerArguments _loggers = new();
    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("Folder for recordings and report.html.");
    private readonly Option<bool> _verbose = new("--verbose")
    {
        Description = "With --faults, also print what does not fit a screen: whole findings, regression tests and the lists of routes.",
    };

    public IEnumerable<Option> Options => [.. _results.Options, .. _loggers.Options, _artifacts, _verbose];

    public bool IsVerbose(ParseResult parsed) => parsed.GetValue(_verbose);

    /// <exception cref="UsageException">The value is malformed.</exception>
    public Shard ShardOf(ParseResult parsed) => _results.ShardOf(parsed);

    public string FolderOf(ParseResult parsed) => parsed.GetRequiredValue(_artifacts);

    /// <summary>Shards may run at the same time, so each has a folder of its own.</summary>
    public string GeneratedFolderOf(ParseResult parsed) =>
        Path.Join(FolderOf(parsed), ShardOf(parsed) is { Count: > 1 } shard ? $"requests-{shard.Number}-of-{shard.Count}" : "requests");

    /// <exception cref="UsageException">The file cannot be read or created, or is malformed.</exception>
    public BaselineFile OpenBaseline(ParseResult parsed) => _results.OpenBaseline(parsed);

    /// <param name="parsed">The command line.</param>
    /// <param name="hasPage">False for a command that reproduces a finding of the page, or only lists tests.</param>
    /// <exception cref="UsageException">A logger is unknown, or repeats the format of an option.</exception>
    public IEnumerable<ResultFile> FilesOf(ParseResult parsed, bool hasPage)
    {
        ResultFile[] named = [.. _results.FilesOf(parsed)];
        ResultFile[] page = hasPage ? [ResultFile.Page(Page, PagePathOf(parsed)) with { IsRequested = false }] : [];
        bool isRepeated = false;
        foreach (ResultFile file in named.Concat(page).Concat(_loggers.FilesOf(parsed)))
        {
            isRepeated |= named.Any(other => other.Option == file.Option && !ReferenceEquals(other, file));
            yield return file;
        }

        if (isRepeated)
        {
            throw new UsageException("--logger asks for the same format as --junit or --trx; pass only one of them");
        }
    }

    /// <summary>Returns the path of the page, or why there is none.</summary>
    public string Publish(ParseResult parsed, SuiteReport report, ResultFiles files)
    {
        files.Publish(TestOutcome.ResultsOf(report));
        var page = new Lazy<SuitePage>(() => ReportPage.Of(report));
        return files.Publish(Page, failure => ReportPage.HtmlOf(page.Value, failure)) is { } problem
            ? $"none: {problem}" : PagePathOf(parsed);
    }

    private string PagePathOf(ParseResult parsed)
    {
        string name = "report";
        try
        {
            Shard shard = ShardOf(parsed);
            name += shard.Count > 1 ? $"-{shard.Number}-of-{shard.Count}" : null;
        }
        catch (UsageException)
        {
            // The command reports the malformed shard, on the page without a number.
        }

        return ReportPage.PathOf(FolderOf(parsed), name);
    }
}
