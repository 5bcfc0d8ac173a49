using System.CommandLine;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary>The options for the result files of a session.</summary>
internal sealed class SoakReportFiles
{
    private const string Html = "--html";

    private readonly Option<string?> _html = ResultArguments.FileOption(Html, "Write a page with failures, their pictures, and trends.");
    private readonly FormatArguments _formats = new();

    public void Publish(ParseResult parsed, SoakReport report, ResultFiles files)
    {
        files.Publish(Html, failure => HtmlReport.Write(report.After(failure), parsed.GetValue(_html)!));

        // A session's summary also has the history of each failure.
        files.Publish(ResultFormat.Markdown.Option, failure => TextReport.Markdown(report.After(failure)));
        foreach (ResultFormat format in ResultFormat.All.Except([ResultFormat.Markdown]))
        {
            files.Publish(format.Option, failure => format.Write(SoakResults.Of(report).After(failure)));
        }
    }

    public void AddTo(Command command) => _formats.Options.Prepend(_html).ToList().ForEach(command.Add);

    public IEnumerable<ResultFile> FilesOf(ParseResult parsed) =>
        ReportingAction.FileOf(parsed, _html, ResultFile.Page).Concat(_formats.FilesOf(parsed));
}
