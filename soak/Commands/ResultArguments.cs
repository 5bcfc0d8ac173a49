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
    private readonly Option<string?> _junit = FileOption("--junit", "Write JUnit XML.");
    private readonly Option<string?> _trx = FileOption("--trx", "Write a TRX file.");

    public IEnumerable<Option> Options => [_shard, _baseline, _update, _junit, _trx];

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
        (string? baseline, string? junit, string? trx) = (parsed.GetValue(_baseline), parsed.GetValue(_junit), parsed.GetValue(_trx));
        if ((junit, logged.JUnit) is (not null, not null) || (trx, logged.Trx) is (not null, not null))
        {
            throw new UsageException("--logger asks for the same format as --junit or --trx; pass only one of them");
        }

        (junit, trx) = (junit ?? logged.JUnit, trx ?? logged.Trx);
        string[] given = [.. new[] { baseline, junit, trx, otherOutput is "" ? null : otherOutput }.OfType<string>()];
        if (given.Contains(string.Empty) || given.DistinctBy(Path.GetFullPath).Count() < given.Length)
        {
            throw new UsageException("--baseline, --junit and --trx each need a file of their own");
        }

        return new ResultFiles(baseline, parsed.GetValue(_update), junit, trx);
    }
}
