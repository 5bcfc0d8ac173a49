using System.Collections.Immutable;
using System.Text.Json.Serialization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.State;

/// <summary>What the runs of a turn did and found.</summary>
internal sealed record TurnResult(
    long Runs, TimeSpan VirtualTime, TimeSpan CpuTime, IReadOnlyList<RunSummaryViolation> Violations, IReadOnlyList<string> ProbesHit,
    IReadOnlyList<string> ProbesMissed)
{
    public static TurnResult Empty { get; } = new(0, TimeSpan.Zero, TimeSpan.Zero, [], [], []);

    /// <summary>See <see cref="CampaignReport.CountersAndFaults"/>. Only the <see cref="Premises"/> among them are stored.</summary>
    public IReadOnlyDictionary<string, long> Counters { get; init; } = new Dictionary<string, long>();

    /// <summary>The schedules of a test under Coyote, in their order. They are neither stored nor sent by workers.</summary>
    [JsonIgnore]
    public ImmutableList<ScheduleContent> Schedules { get; init; } = [];

    /// <param name="report">The campaign of the turn.</param>
    /// <param name="folder">Where the explanations of its failures save their recordings.</param>
    public static TurnResult Of(CampaignReport report, string folder) => new(
        report.Runs, report.VirtualTime, report.CpuTime, [.. report.Violations.Select(group => SimplestOf(group, report.Scenario, folder))],
        [.. report.Probes.Keys.Where(name => report.Probes[name].Hits > 0)],
        report.HasRequiredProbes ? report.RequiredProbesMissed
            : [.. report.ProbesMissed.Where(name => report.Probes[name].Kind != ProbeKind.Always)])
    {
        Counters = Premises.Sum(report.CountersAndFaults().Concat(SessionWarnings.Of(report)).Concat(
            HistoryCounters.NeedsOf(report.Counters).Select(need => Premises.Of(need.IsMet, $"in {report.Scenario}, {need.Otherwise}")))),
    };

    public TurnResult Plus(TurnResult next) => new(
        Runs + next.Runs,
        VirtualTime + next.VirtualTime,
        CpuTime + next.CpuTime,
        [
            .. Violations.Concat(next.Violations).GroupBy(static violation => (violation.Class, violation.ToSignature()))
                .Select(static group => group.Aggregate(Combine)),
        ],
        [.. ProbesHit.Union(next.ProbesHit)],
        [.. ProbesMissed.Union(next.ProbesMissed).Except(ProbesHit).Except(next.ProbesHit)])
    {
        Schedules = Schedules.AddRange(next.Schedules),
        Counters = Premises.Sum(Counters.Concat(next.Counters)),
    };

    private static RunSummaryViolation Combine(RunSummaryViolation first, RunSummaryViolation next) =>
        (next.Size?.IsBelow(first.Size) is true ? next : first) with { Runs = first.Runs + next.Runs };

    private static RunSummaryViolation SimplestOf(ViolationGroup group, string scenario, string folder)
    {
        bool canBeRecorded = group is { CanRunAgain: true, First.Class: not ViolationClass.Nondeterminism };
        ViolationGroup shown = group.Simplest is var (run, violation, _)
            ? group with { FirstSeed = run.Seed, Case = run, First = violation } : group;
        return RunSummaryViolation.Of(shown) with
        {
            Size = group.Simplest?.Size,
            Artifact = canBeRecorded ? Path.Combine(folder, RunFileName.Of(scenario, shown.First) + RunArtifact.Extension) : null,
        };
    }
}
