using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Aggregates the results of a campaign. Not thread-safe.</summary>
internal sealed class CampaignFold(IScenario scenario, ExplorerOptions options, CampaignArtifacts artifacts)
{
    private const int SamplesMax = 16;

    // A report runs its failure several times. That would take many minutes for a hang of more steps, which gets no story anyway.
    private const long StepsOfLongHang = 5_000_000;

    private readonly List<RunSample> _samples = [];
    private readonly Dictionary<string, long> _counters = new(StringComparer.Ordinal);
    private readonly Dictionary<string, FaultCount> _faults = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ProbeCount> _probes = new(StringComparer.Ordinal);
    private readonly Dictionary<(ViolationClass Class, string Signature, string? Leak, string? Strategy), ViolationGroup> _groups = [];
    private readonly FindingTally _findings = new();
    private readonly RaceTally<RunCase> _races = new();
    private readonly CodeCoverage _coverage = new();
    private readonly List<ulong> _unfinished = [];
    private ulong _hash;
    private long _runs;
    private long _sweeps;
    private long _runsTwice;
    private long _work;
    private long? _workMax = options.Work;
    private long _steps;
    private long _repeatedSteps;
    private long _eventsFired;
    private TimeSpan _virtualTime;

    /// <summary>True when a violation has ended the campaign; later seeds do not count.</summary>
    public bool Ended { get; private set; }

    /// <summary>True when the runs so far have used the budget of work; later seeds do not count.</summary>
    public bool IsSpent => _work >= _workMax;

    public CampaignReport Report(TimeSpan wallTime, TimeSpan cpuTime, bool interrupted) => new()
    {
        Scenario = scenario.Name,
        Profile = options.Profile,
        FromSeed = options.FromSeed,
        Runs = _runs,
        Sweeps = _sweeps,
        RunsTwice = _runsTwice,
        Unfinished = _unfinished.Count,
        UnfinishedSeeds = [.. _unfinished.Distinct().Order()],
        Steps = _steps,
        RepeatedSteps = _repeatedSteps,
        EventsFired = _eventsFired,
        VirtualTime = _virtualTime,
        WallTime = wallTime,
        CpuTime = cpuTime,
        Counters = new SortedDictionary<string, long>(_counters, StringComparer.Ordinal),
        Faults = new SortedDictionary<string, FaultCount>(_faults, StringComparer.Ordinal),
        Probes = new SortedDictionary<string, ProbeCount>(_probes, StringComparer.Ordinal),
        RequiredProbesMissed =
            [.. scenario.RequiredProbes.Where(name => !_probes.TryGetValue(name, out ProbeCount count) || count.Hits == 0)
                .Order(StringComparer.Ordinal)],
        HasRequiredProbes = scenario.RequiredProbes.Count > 0,
        RunsForProbes = scenario.RunsForProbes,
        Violations = GroupsOf(areAccepted: false),
        Accepted = GroupsOf(areAccepted: true),
        Findings = _findings.WorstFirst,
        Samples = _samples,
        Races = _races.Groups,
        Coverage = _coverage,
        Interrupted = interrupted,
        Hash = _hash,
    };

    public void Count(RunDigest run)
    {
        if (Ended || IsSpent)
        {
            return;
        }

        if (run.Unfinished)
        {
            _unfinished.Add(run.Case.Seed);
            return;
        }

        _work += run.Work;
        _runs += run.IsSweep ? 0 : 1;
        _sweeps += run.IsSweep ? 1 : 0;
        _hash = StableHash.Combine(_hash ^ run.Case.Seed, run.Result?.Hash ?? 0);
        if (run.RepeatedSteps >= 0)
        {
            _runsTwice++;
            _repeatedSteps += run.RepeatedSteps;
        }

        if (run.Result is { } result)
        {
            CountResult(result);
            _races.Count(run.Case, result.Races);
            _coverage.Count(result);
            if (_samples.Count < SamplesMax && !run.IsSweep && RunSample.Of(run.Case, result) is { } sample)
            {
                _samples.Add(sample);
            }
        }

        if (run.Violation is { } violation)
        {
            CountViolation(run, violation);
        }
    }

    // A campaign that ends at its first violation reports only that one, and not the lesser ones before it.
    private ViolationGroup[] GroupsOf(bool areAccepted) =>
    [
        .. _groups.Values.Where(group => options.Accepts(group.First) == areAccepted && (areAccepted || !Ended || !IsLesser(group.First)))
            .OrderBy(group => IsLesser(group.First)).ThenBy(static group => group.FirstSeed)
            .ThenBy(static group => group.First.Name, StringComparer.Ordinal),
    ];

    // Cancelled work that a stop has not awaited, or the leak of a package, may occur in every run. It must not hide a worse failure of a
    // later one. But a campaign without any limit ends only at a violation.
    private bool IsLesser(Violation violation) => RunFindings.RankOf(violation) > (int)ViolationClass.Harness
        && options is not { Seeds: null, Time: null, CpuTime: null, Work: null };

    private void CountResult(RunResult result)
    {
        _steps += result.Steps;
        _eventsFired += result.EventsFired;
        _virtualTime += result.VirtualTime;
        foreach ((string name, long count) in result.Counters)
        {
            // A run counts once for a promise, however often it checks it.
            _counters[name] = _counters.GetValueOrDefault(name) + (PromiseCounters.Includes(name) ? Math.Min(count, 1) : count);
        }

        foreach ((string kind, long count) in result.Faults)
        {
            FaultCount sum = _faults.GetValueOrDefault(kind);
            _faults[kind] = new FaultCount(sum.Total + count, sum.Runs + (count > 0 ? 1 : 0));
        }

        foreach ((string name, ProbeCount count) in result.Probes)
        {
            ProbeCount sum = _probes.GetValueOrDefault(name);
            _probes[name] = new ProbeCount(count.Kind, sum.Evaluations + count.Evaluations, sum.Hits + count.Hits);
        }
    }

    private void CountViolation(RunDigest run, Violation violation)
    {
        (ViolationClass Class, string Signature, string? Leak, string? Strategy) key =
            (violation.Class, ViolationSignature.Of(violation), violation.Leak, run.Case.Strategy);
        RunSize size = run.Result is { } result ? RunSize.Of(result) : new RunSize(Faults: 0, violation.Step);
        bool canRunAgain = run.Result is not null && violation.Name != StepWatchdog.ViolationName
            && !(run.Case.IsPlain && violation is { Class: ViolationClass.Liveness, Step: > StepsOfLongHang });
        _groups[key] = _groups.TryGetValue(key, out ViolationGroup? group)
            ? group with
            {
                Runs = group.Runs + 1,
                Simplest = size.IsBelow(group.Simplest?.Size) ? (run.Case, violation, size) : group.Simplest,
            }
            : new ViolationGroup
            {
                FirstSeed = run.Case.Seed,
                Case = run.Case,
                First = violation,
                Options = run.Outcome?.Options ?? [],
                Hash = run.Result?.Hash ?? 0,
                Runs = 1,
                Simplest = (run.Case, violation, size),
                Sample = RunSample.Of(run.Case, run.Result),
                CanRunAgain = canRunAgain,
                ArtifactPath = options.Accepts(violation) || !canRunAgain ? null : artifacts.SaveAtOnce(run),
            };
        _findings.Count(run.Case.Seed, [violation, .. run.Result?.Further ?? []]);
        if (options.KeepGoing || options.Accepts(violation))
        {
            return;
        }

        // After these, further runs prove nothing, or may take very long.
        bool isFinal = !canRunAgain || violation.Class is ViolationClass.Nondeterminism or ViolationClass.Harness;
        Ended = !IsLesser(violation) && (isFinal || options.WorkAfterViolation is null);
        if (!IsLesser(violation) && options.WorkAfterViolation is { } more)
        {
            _workMax = Math.Min(_workMax ?? long.MaxValue, _work + more);
        }
    }
}
