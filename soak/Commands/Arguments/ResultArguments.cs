using System.CommandLine;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The options that every search has for CI: shards, the baseline and result files.</summary>
/// <param name="shardHelp">What a shard runs.</param>
internal sealed class ResultArguments(string shardHelp)
{
    private readonly Option<string?> _shard = new("--shard") { Description = $"This is machine N of M: {shardHelp}.", HelpName = "N/M" };
    private readonly Option<string?> _baseline = FileOption("--baseline", "Accept the findings in this file, so that only new ones fail.");
    private readonly Option<bool> _update = new("--update-baseline") { Description = "Add all findings to the file of --baseline." };
    private readonly FormatArguments _formats = new();

    public IEnumerable<Option> Options => [_shard, _baseline, _update, .. _formats.Options];

    public static Option<string?> FileOption(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "FILE",
    };

    /// <exception cref="UsageException">The value is malformed.</exception>
    public Shard ShardOf(ParseResult parsed) => Shard.Parse(parsed.GetValue(_shard));

    public IEnumerable<ResultFile> FilesOf(ParseResult parsed) => _formats.FilesOf(parsed);

    /// <exception cref="UsageException">The file cannot be read or created, or is malformed.</exception>
    public BaselineFile OpenBaseline(ParseResult parsed) => new(parsed.GetValue(_baseline), parsed.GetValue(_update));
}
