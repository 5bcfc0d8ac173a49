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

        // A session's summary also has the history of each failure.
        (FileOption(ResultFormat.Markdown.Option, ResultFormat.Markdown.Description), TextReport.Markdown),
        .. ResultFormat.All.Except([ResultFormat.Markdown]).Select(FileOf),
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
        RequireOwnFiles(
            [.. _files.Select(file => (file.Option.Name, parsed.GetValue(file.Option)))],
            parsed.GetValue<string>("--state"), parsed.GetValue<string>("--baseline"));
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

    private static (Option<string?>, Func<SoakReport, string>) FileOf(ResultFormat format) =>
        (FileOption(format.Option, format.Description), report => format.Write(SoakResults.Of(report)));
}
