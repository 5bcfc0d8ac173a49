using System.CommandLine;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>An option for each <see cref="ResultFormat"/>.</summary>
internal sealed class FormatArguments
{
    private readonly (ResultFormat Format, Option<string?> Option)[] _all =
        [.. ResultFormat.All.Select(static format => (format, ResultArguments.FileOption(format.Option, format.Description)))];

    public IEnumerable<Option> Options => _all.Select(static one => one.Option);

    public IEnumerable<ResultFile> FilesOf(ParseResult parsed) =>
        _all.SelectMany(one => ReportingAction.FileOf(parsed, one.Option, (_, path) => one.Format.FileAt(path)));
}
