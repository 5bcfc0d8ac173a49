using System.CommandLine;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Campaigns;

/// <summary>The options of a campaign over many seeds, for every command that runs one.</summary>
/// <param name="seeds">The option that limits the number of runs, if a command describes it differently.</param>
internal sealed class CampaignOptions(Option<long?>? seeds = null)
{
    private static readonly TimeSpan DefaultTime = TimeSpan.FromSeconds(30);

    private readonly Option<TimeSpan?> _time = CampaignArguments.Time();
    private readonly Option<TimeSpan?> _cpuTime = CampaignArguments.CpuTime();
    private readonly Option<long?> _seeds = seeds ?? CampaignArguments.Seeds("How many seeds.");
    private readonly Option<ulong> _from = CampaignArguments.From();
    private readonly Option<int?> _jobs = CampaignArguments.Jobs();
    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("Folder for the recordings of failed runs.");

    private readonly Option<bool> _keepGoing = new("--keep-going")
    {
        Description = "Continue after a violation, and group violations by class and name.",
    };

    private readonly Option<string?> _summary =
        ResultArguments.FileOption(RunSummary.Option, "Also write the summary to this file, as JSON.");

    private readonly ResultArguments _results = new("each has seeds of its own, and applies the limits to them");
    private readonly ReportArguments _reporting = new();

    public void AddTo(Command command)
    {
        foreach (Option option in (Option[])[_time, _cpuTime, _seeds, _from, _jobs, _keepGoing, _artifacts, _summary, .. _results.Options])
        {
            command.Options.Add(option);
        }

        _reporting.AddTo(command);
    }

    /// <summary>Without any limit, the campaign gets a default time.</summary>
    /// <exception cref="UsageException">The seeds are out of range.</exception>
    public ExplorerOptions Of(ParseResult parsed, string profile)
    {
        long? count = parsed.GetValue(_seeds);
        TimeSpan? cpuTime = parsed.GetValue(_cpuTime);
        UInt128 first = (UInt128)parsed.GetValue(_from) + _results.ShardOf(parsed).SeedOffset;
        if (first + (ulong)(count ?? 0) > ulong.MaxValue)
        {
            throw new UsageException($"the seeds from {first} go beyond the largest seed");
        }

        return new ExplorerOptions
        {
            Profile = profile,
            FromSeed = (ulong)first,
            Seeds = count,
            Time = parsed.GetValue(_time) ?? (count is null && cpuTime is null ? DefaultTime : null),
            CpuTime = cpuTime,
            Jobs = parsed.GetValue(_jobs) ?? Environment.ProcessorCount,
            KeepGoing = parsed.GetValue(_keepGoing),
            ArtifactFolder = parsed.GetRequiredValue(_artifacts),
        };
    }

    public bool IsVerbose(ParseResult parsed) => _reporting.Of(parsed).IsVerbose;

    /// <summary>Returns the name of a given option for CI, which a single run would ignore; null if there is none.</summary>
    public string? FindResultOption(ParseResult parsed) =>
        _results.Options.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false })?.Name;

    public IEnumerable<ResultFile> FilesOf(ParseResult parsed) =>
        ReportingAction.FileOf(parsed, _summary, RunSummary.FileAt).Concat(_results.FilesOf(parsed));

    /// <exception cref="UsageException">The baseline cannot be read or created.</exception>
    public CampaignSession Open(ParseResult parsed, ResultFiles files, Terminal terminal) =>
        new(files, _results.OpenBaseline(parsed), _reporting.Of(parsed), terminal);
}
