using System.CommandLine;
using SimGraph.Hosting.Suites;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Commands;

/// <summary>The options of <c>simgraph test</c> for CI: shards, the baseline and report files.</summary>
internal sealed class TestOutputs
{
    private readonly Option<string?> _shard = new("--shard")
    {
        Description = "This is machine N of M: run only its part of the test classes.",
        HelpName = "N/M",
    };

    private readonly Option<string?> _baseline = FileOption("--baseline", "Accept the findings in this file, so that only new ones fail.");
    private readonly Option<bool> _update = new("--update-baseline") { Description = "Add all findings to the file of --baseline." };

    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("Folder for the pages of the first errors.");

    private readonly (Option<string?> Option, Func<SuiteReport, string> Format)[] _files =
    [
        (FileOption("--junit", "Write JUnit XML."), JUnitTestReport.Write),
        (FileOption("--trx", "Write a TRX file."), static report => TrxReport.Write(report, DateTimeOffset.UtcNow)),
    ];

    public IEnumerable<Option> Options => [_shard, _baseline, _update, _artifacts, .. _files.Select(static file => file.Option)];

    /// <exception cref="UsageException">The value is malformed.</exception>
    public Shard ShardOf(ParseResult parsed) => Shard.Parse(parsed.GetValue(_shard));

    /// <summary>Reads the baseline and creates the files before the tests run, so that a bad path fails immediately.</summary>
    /// <returns>A function that marks the accepted findings of a report, writes all files, and returns the marked report.</returns>
    /// <exception cref="UsageException">A file cannot be read or written, or the baseline is malformed.</exception>
    public Func<SuiteReport, SuiteReport> Open(ParseResult parsed, TextWriter output)
    {
        string? path = parsed.GetValue(_baseline);
        bool updates = parsed.GetValue(_update);
        RequireDifferentFiles([path, .. _files.Select(file => parsed.GetValue(file.Option))]);
        Baseline baseline = OpenBaseline(path, updates);
        Array.ForEach(_files, file => Write(file.Option, parsed, static () => string.Empty));
        return report =>
        {
            if (updates)
            {
                int added = baseline.Add(report.Findings);
                baseline.Write(path!);
                output.WriteLine($"{path}: new accepted findings: {added}");
            }

            report = report with { Findings = [.. report.Findings.Select(one => one with { IsAccepted = baseline.Accepts(one) })] };
            report = TestPages.Write(report, parsed.GetRequiredValue(_artifacts), output);
            Array.ForEach(_files, file => Write(file.Option, parsed, () => file.Format(report)));
            return report;
        };
    }

    private static Baseline OpenBaseline(string? path, bool updates)
    {
        if (path is null)
        {
            return updates ? throw new UsageException("--update-baseline needs --baseline FILE") : new Baseline();
        }

        if (!Path.Exists(path))
        {
            (updates ? new Baseline() : throw new UsageException($"--baseline: there is no file {path}; --update-baseline creates it"))
                .Write(path);
        }

        return Baseline.Read(path);
    }

    private static void RequireDifferentFiles(string?[] paths)
    {
        string[] given = [.. paths.OfType<string>()];
        if (given.Contains(string.Empty) || given.DistinctBy(Path.GetFullPath).Count() < given.Length)
        {
            throw new UsageException("--baseline, --junit and --trx each need a file of their own");
        }
    }

    private static void Write(Option<string?> option, ParseResult parsed, Func<string> text)
    {
        if (Parsing.Create(option.Name, parsed.GetValue(option)) is { } file)
        {
            using var writer = new StreamWriter(file);
            writer.Write(text());
        }
    }

    private static Option<string?> FileOption(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "FILE",
    };
}
