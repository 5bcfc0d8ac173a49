using System.CommandLine;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Results;
using static SimGraph.Soak.Commands.ResultArguments;

namespace SimGraph.Soak.Commands;

/// <summary>The report files of a session. They are opened before it begins, so that a bad path fails immediately.</summary>
internal sealed class SoakReportFiles
{
    private readonly (Option<string?> Option, Func<SoakReport, string> Format)[] _files =
    [
        (FileOption("--html", "Write a page with failures, their pictures, and trends."), HtmlReport.Write),
        (FileOption("--markdown", "Write a summary for a CI service, such as $GITHUB_STEP_SUMMARY."), TextReport.Markdown),
        (FileOption("--junit", "Write JUnit XML."), static report => JUnitReport.Write(SoakRows.Of(report))),
        (FileOption("--trx", "Write a TRX file."), static report => TrxOf(SoakRows.Of(report))),
    ];

    public void AddTo(Command command)
    {
        foreach ((Option<string?> option, _) in _files)
        {
            command.Options.Add(option);
        }
    }

    /// <returns>An action that writes a report to all files and closes them.</returns>
    /// <exception cref="UsageException">A file cannot be written.</exception>
    public Action<SoakReport> Open(ParseResult parsed)
    {
        Action<SoakReport> write = static _ => { };
        foreach ((Option<string?> option, Func<SoakReport, string> format) in _files)
        {
            if (Parsing.Create(option.Name, parsed.GetValue(option)) is { } file)
            {
                write += report =>
                {
                    using var writer = new StreamWriter(file);
                    writer.Write(format(report));
                };
            }
        }

        return write;
    }

    private static string TrxOf(ResultRow[] rows) => TrxReport.Write(rows, rows.Max(static row => row.Elapsed), DateTimeOffset.UtcNow);
}
