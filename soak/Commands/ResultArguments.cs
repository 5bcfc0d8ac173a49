using System.CommandLine;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands;

/// <summary>The options that every search has for CI: shards, the baseline and result files.</summary>
/// <param name="shardHelp">What a shard runs.</param>
internal sealed class ResultArguments(string shardHelp)
{
    private readonly Option<string?> _shard = new("--shard") { Description = $"This is machine N of M: {shardHelp}.", HelpName = "N/M" };
    private readonly Option<string?> _baseline = FileOption("--baseline", "Accept the findings in this file, so that only new ones fail.");
    private readonly Option<bool> _update = new("--update-baseline") { Description = "Add all findings to the file of --baseline." };
    private readonly Dictionary<ResultFormat, Option<string?>> _files =
        ResultFormat.All.ToDictionary(static format => format, static format => FileOption(format.Option, format.Description));

    public IEnumerable<Option> Options => [_shard, _baseline, _update, .. _files.Values];

    public static Option<string?> FileOption(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "FILE",
    };

    /// <exception cref="UsageException">The value is malformed.</exception>
    public Shard ShardOf(ParseResult parsed) => Shard.Parse(parsed.GetValue(_shard));

    /// <param name="parsed">The command line.</param>
    /// <param name="otherOutput">The path of another file that the command writes.</param>
    /// <param name="logged">The files that <c>--logger</c> asks for.</param>
    /// <exception cref="UsageException">A file cannot be read or written, or the baseline is malformed.</exception>
    public ResultFiles Open(ParseResult parsed, string? otherOutput = null, (string? JUnit, string? Trx) logged = default)
    {
        Dictionary<ResultFormat, string?> paths = _files.ToDictionary(static file => file.Key, file => parsed.GetValue(file.Value));
        if ((paths[ResultFormat.JUnit], logged.JUnit) is (not null, not null)
            || (paths[ResultFormat.Trx], logged.Trx) is (not null, not null))
        {
            throw new UsageException("--logger asks for the same format as --junit or --trx; pass only one of them");
        }

        paths[ResultFormat.JUnit] ??= logged.JUnit;
        paths[ResultFormat.Trx] ??= logged.Trx;
        string? baseline = parsed.GetValue(_baseline);
        RequireOwnFiles([.. paths.Select(static file => (file.Key.Option, file.Value))], baseline, otherOutput);
        return new ResultFiles(baseline, parsed.GetValue(_update), paths);
    }

    /// <summary>Checks all outputs before any is emptied.</summary>
    /// <exception cref="UsageException">An output cannot be written, or would replace another file of the command.</exception>
    public static void RequireOwnFiles((string Option, string? Path)[] outputs, params string?[] otherFiles)
    {
        Parsing.RequireWritable(outputs);
        string[] taken = [.. otherFiles.OfType<string>().Where(static path => path.Length > 0).Select(Path.GetFullPath)];
        foreach ((string option, string? path) in outputs)
        {
            if (path is not null && taken.Contains(Path.GetFullPath(path)))
            {
                throw new UsageException($"{option} needs a file of its own, but another option also uses {path}");
            }
        }
    }
}
