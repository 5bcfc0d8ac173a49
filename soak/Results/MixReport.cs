// --summary describes the scenario that decides the exit code, or else cluster. Its member scenarios has all of them.

using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Soak.Results;

/// <summary>The reports of the scenarios that have shared a campaign, and their common verdict.</summary>
internal sealed record MixReport(IReadOnlyList<(IScenario Scenario, CampaignReport Report)> Parts)
{
    /// <summary>What a command runs if it needs one scenario, and none is named.</summary>
    public const string MainScenario = "cluster";

    public IEnumerable<CampaignReport> Reports => Parts.Select(static part => part.Report);

    /// <summary>The report with the most severe violation, or else an inconclusive one, or else that of the main scenario.</summary>
    public CampaignReport Decisive => Reports.Where(static report => report.Violations is not []).MinBy(static report => report.ExitCode)
        ?? Reports.FirstOrDefault(IsInconclusive)
        ?? Reports.FirstOrDefault(static report => report.Scenario == MainScenario, Parts[0].Report);

    /// <summary>The reasons of the inconclusive scenarios; null if there are none.</summary>
    public string? Shortcoming
    {
        get
        {
            IEnumerable<string> reasons = Reports.Where(IsInconclusive).GroupBy(static report => report.Shortcoming)
                .Select(static same => $"in {string.Join(", ", same.Select(static report => report.Scenario))}, {same.Key}");
            return Parts is [var only] ? only.Report.Shortcoming : string.Join(". Also, ", reasons) is [_, ..] text ? text : null;
        }
    }

    /// <summary>A scenario that another one's violation has cut short is not inconclusive.</summary>
    public bool IsInconclusive(CampaignReport report) => report is { Shortcoming: not null, Interrupted: false }
        && (Parts.Count == 1 || Reports.All(static one => one.Violations is []));

    /// <summary>Adds up the figures for the summary. Only <see cref="Shortcoming"/> says whether they are conclusive.</summary>
    public CampaignReport Sum()
    {
        Dictionary<string, ProbeCount> probes = Sum(
            static report => report.Probes,
            static (sum, next) => sum with { Evaluations = sum.Evaluations + next.Evaluations, Hits = sum.Hits + next.Hits });
        return Decisive with
        {
            Runs = Reports.Sum(static report => report.Runs),
            Sweeps = Reports.Sum(static report => report.Sweeps),
            RunsTwice = Reports.Sum(static report => report.RunsTwice),
            VirtualTime = new TimeSpan(Reports.Sum(static report => report.VirtualTime.Ticks)),
            WallTime = new TimeSpan(Reports.Sum(static report => report.WallTime.Ticks)),
            Counters = Premises.Sum(Reports.SelectMany(static report => report.Counters)),
            Faults = Sum(static report => report.Faults, static (sum, next) => new(sum.Total + next.Total, sum.Runs + next.Runs)),
            Probes = probes,
            RequiredProbesMissed =
            [
                .. Reports.SelectMany(static report => report.RequiredProbesMissed).Distinct()
                    .Where(name => probes.GetValueOrDefault(name).Hits == 0),
            ],
            Violations = [.. Reports.SelectMany(static report => report.Violations)],
            Accepted = [.. Reports.SelectMany(static report => report.Accepted)],
        };
    }

    private Dictionary<string, T> Sum<T>(Func<CampaignReport, IEnumerable<KeyValuePair<string, T>>> countsOf, Func<T, T, T> add) =>
        Reports.SelectMany(countsOf).GroupBy(static count => count.Key, static count => count.Value)
            .ToDictionary(static counts => counts.Key, counts => counts.Aggregate(add), StringComparer.Ordinal);
}
