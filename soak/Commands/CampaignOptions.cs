using System.CommandLine;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Commands;

/// <summary>The options of a campaign over many seeds, for every command that runs one.</summary>
internal sealed class CampaignOptions
{
    private static readonly TimeSpan DefaultTime = TimeSpan.FromSeconds(30);

    private readonly Option<TimeSpan?> _time = CampaignArguments.Time();
    private readonly Option<TimeSpan?> _cpuTime = CampaignArguments.CpuTime();
    private readonly Option<long?> _seeds = CampaignArguments.Seeds("How many seeds.");
    private readonly Option<ulong> _from = CampaignArguments.From();
    private readonly Option<int?> _jobs = CampaignArguments.Jobs();
    private readonly Option<string> _artifacts = CampaignArguments.Artifacts("Folder for the recordings of failed runs.");

    private readonly Option<bool> _keepGoing = new("--keep-going")
    {
        Description = "Continue after a violation, and group violations by class and name.",
    };

    private readonly Option<string?> _summary = new("--summary")
    {
        Description = "Also write the summary to this file, as JSON.",
        HelpName = "FILE",
    };

    /// <param name="command">The command to add the options to.</param>
    /// <param name="measuresCpuTime">Whether the runs execute in this process, so that their processor time is known.</param>
    public void AddTo(Command command, bool measuresCpuTime = true)
    {
        foreach (Option option in (Option[])[_time, _cpuTime, _seeds, _from, _jobs, _keepGoing, _artifacts, _summary])
        {
            if (option != _cpuTime || measuresCpuTime)
            {
                command.Options.Add(option);
            }
        }
    }

    public ExplorerOptions Of(ParseResult parsed, string profile)
    {
        long? seeds = parsed.GetValue(_seeds);
        TimeSpan? cpuTime = parsed.GetResult(_cpuTime) is null ? null : parsed.GetValue(_cpuTime);
        return new ExplorerOptions
        {
            Profile = profile,
            FromSeed = parsed.GetValue(_from),
            Seeds = seeds,
            Time = parsed.GetValue(_time) ?? (seeds is null && cpuTime is null ? DefaultTime : null),
            CpuTime = cpuTime,
            Jobs = parsed.GetValue(_jobs) ?? Environment.ProcessorCount,
            KeepGoing = parsed.GetValue(_keepGoing),
            ArtifactFolder = parsed.GetRequiredValue(_artifacts),
        };
    }

    public string? SummaryOf(ParseResult parsed) => parsed.GetValue(_summary);
}
