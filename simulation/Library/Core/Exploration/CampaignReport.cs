using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Exploration;

/// <summary>The results of a campaign. For a fixed range of seeds, everything except the timings is determined by the code.</summary>
public sealed record CampaignReport
{
    internal const long DefaultRunsForProbes = 200;

    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>Name of the profile.</summary>
    public required string Profile { get; init; }

    /// <summary>The first seed.</summary>
    public required ulong FromSeed { get; init; }

    /// <summary>Seeds completed. If a violation ended the campaign, later seeds are not counted.</summary>
    public required long Runs { get; init; }

    /// <summary>The number of seeds that were run a second time and compared.</summary>
    public required long RunsTwice { get; init; }

    /// <summary>Runs that were started and have no verdict, because the campaign was cancelled.</summary>
    public required long Unfinished { get; init; }

    /// <summary>Total steps of all runs.</summary>
    public required long Steps { get; init; }

    /// <summary>Total steps of the repeated runs.</summary>
    public required long RepeatedSteps { get; init; }

    /// <summary>Total timed events fired in all runs.</summary>
    public required long EventsFired { get; init; }

    /// <summary>Total virtual time of all runs.</summary>
    public required TimeSpan VirtualTime { get; init; }

    /// <summary>Real time that the campaign took.</summary>
    public required TimeSpan WallTime { get; init; }

    /// <summary>CPU time that the process used during the campaign.</summary>
    public required TimeSpan CpuTime { get; init; }

    /// <summary>Counters of the scenario, summed.</summary>
    public required IReadOnlyDictionary<string, long> Counters { get; init; }

    /// <summary>Faults by kind.</summary>
    public required IReadOnlyDictionary<string, FaultCount> Faults { get; init; }

    /// <summary>Probes, summed.</summary>
    public required IReadOnlyDictionary<string, ProbeCount> Probes { get; init; }

    /// <summary>Required probes that no run hit, sorted by name.</summary>
    public required IReadOnlyList<string> RequiredProbesMissed { get; init; }

    /// <summary>The probes that the code has, and that no run has hit, whether or not the scenario requires them.</summary>
    internal IEnumerable<string> ProbesMissed => Probes.Keys.Where(name => Probes[name].Hits == 0).Order(StringComparer.Ordinal);

    /// <summary>Whether the scenario says which probes matter.</summary>
    internal bool HasRequiredProbes { get; init; }

    /// <summary>Violations grouped by class and name, ordered by first seed.</summary>
    public required IReadOnlyList<ViolationGroup> Violations { get; init; }

    /// <summary>True if the campaign was cancelled.</summary>
    public required bool Interrupted { get; init; }

    /// <summary>Combined hash of all runs, in seed order.</summary>
    public required ulong Hash { get; init; }

    /// <summary>The seeds of the <see cref="Unfinished"/> runs.</summary>
    internal IReadOnlyList<ulong> UnfinishedSeeds { get; init; } = [];

    /// <summary>The number of sweeps. They are not part of <see cref="Runs"/>, but of all other counts.</summary>
    internal long Sweeps { get; init; }

    /// <summary>The groups that <see cref="ExplorerOptions.Accepts"/> has kept out of <see cref="Violations"/>.</summary>
    internal IReadOnlyList<ViolationGroup> Accepted { get; init; } = [];

    /// <summary>The distinct findings of all runs, the worst first. They include those beside the violation of a run.</summary>
    internal IReadOnlyList<CountedFinding> Findings { get; init; } = [];

    /// <summary>The first runs that another process can repeat.</summary>
    internal IReadOnlyList<RunSample> Samples { get; init; } = [];

    /// <summary>Why a <see cref="ProcessComparison"/> was not possible; null if it was made, or not tried.</summary>
    internal string? NotCompared { get; init; }

    /// <summary>The sentence for <see cref="NotCompared"/>.</summary>
    internal string? ProcessGap => NotCompared is null ? null : $"whether a seed gives the same run in a new process: {NotCompared}.";

    /// <summary>The data races of hosted programs. They do not change the <see cref="ExitCode"/>.</summary>
    internal IReadOnlyList<(RaceWarning Race, RunCase First, int Runs)> Races { get; init; } = [];

    /// <summary>Which code under test the runs have reached.</summary>
    internal CodeCoverage? Coverage { get; init; }

    /// <summary>One report for each strategy, in the order of their turns; empty in a campaign of plain seeds.</summary>
    internal IReadOnlyList<StrategyReport> Strategies { get; init; } = [];

    /// <summary>The schedules that <c>dfs</c> has covered; null in a campaign without it.</summary>
    internal ScheduleCoverage? Schedules { get; init; }

    /// <summary>The bound on preemptions that the campaign had to finish; null for none.</summary>
    internal int? RequiredPreemptions { get; init; }

    /// <summary>A campaign of <c>dfs</c> alone has one seed, and so one plan with its faults, however many runs it has.</summary>
    private bool ShouldHitAllProbes => Runs >= RunsForProbes && Schedules?.Runs != Runs;

    /// <summary>Steps per second of real time.</summary>
    public double StepsPerWallSecond => PerSecond(Steps + RepeatedSteps, WallTime);

    /// <summary>Steps per second of CPU time.</summary>
    public double StepsPerCpuSecond => PerSecond(Steps + RepeatedSteps, CpuTime);

    /// <summary>The scenario's threshold: a campaign with fewer runs is not expected to hit every required probe.</summary>
    public long RunsForProbes { get; init; } = DefaultRunsForProbes;

    /// <summary>
    /// The reason why a campaign without violations is still inconclusive; null if there is none. Either no run completed, or hosted
    /// programs have exercised nothing or skipped a scripted step, or no history could have failed, or a required probe was not hit in
    /// <see cref="RunsForProbes"/> runs with the <see cref="Profiles.Swarm"/> profile. The other profiles omit some situations on purpose.
    /// A campaign of only <c>dfs</c> has one seed, and may miss probes too. A campaign with a bound on preemptions must also finish it.
    /// </summary>
    public string? Shortcoming => this switch
    {
        { Runs: 0 } => "no run was completed: this proves nothing",
        _ when Accepted.Sum(static group => group.Runs) == Runs + Sweeps => "every run had an accepted violation: this proves nothing",
        { Violations: [], Interrupted: false } when Premises.ShortcomingOf(Counters) is { } unmet => unmet,
        { Violations: [], Interrupted: false, RequiredPreemptions: { } bound } when Schedules?.Covers(bound) != true =>
            FormattableString.Invariant($"dfs has not finished the bound {bound}"),
        _ when HistoryCounters.NeedsOf(Counters).FirstOrDefault(static need => !need.IsMet).Otherwise is { } unmet => unmet,
        { Profile: Profiles.Swarm, RequiredProbesMissed.Count: > 0 } when ShouldHitAllProbes =>
            $"required, and never hit: {string.Join(", ", RequiredProbesMissed)}. These situations were not tested",
        _ => null,
    };

    /// <summary>
    /// The exit code of the most severe violation class (the smallest number, since a safety violation is worse than a late response).
    /// Without violations it is 130 for an interrupted campaign, 7 for a <see cref="Shortcoming"/>, and otherwise 0.
    /// </summary>
    public int ExitCode => CommandExit.CodeOf(Violations.Select(static group => group.First.Class), Interrupted, Shortcoming is not null);

    /// <summary>The counters, and the total of each kind of fault, for commands that add up several campaigns.</summary>
    internal SortedDictionary<string, long> CountersAndFaults() =>
        Premises.Sum(Counters.Concat(Faults.Select(static kind => KeyValuePair.Create(kind.Key, kind.Value.Total))));

    /// <summary>For statistics, in which a run with an accepted violation has failed too.</summary>
    internal CampaignReport WithAccepted() => this with { Violations = [.. Violations.Concat(Accepted).OrderBy(group => group.FirstSeed)] };

    private static double PerSecond(long count, TimeSpan time) => time > TimeSpan.Zero ? count / time.TotalSeconds : 0;
}
