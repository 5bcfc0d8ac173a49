// Coverage-guided exploration. A run is kept if it covers a new pair of places, or a known pair with a new count bucket. Variants of kept
// runs are then tried: the same plan with another seed, or crossed with another plan. Runs execute in batches whose candidates depend only
// on earlier batches, and are counted in order, so the result for a given number of runs does not depend on the number of threads.

using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>A guided campaign over a planned scenario. An instance runs only once.</summary>
public sealed class GuidedCampaign
{
    private const int BatchLength = 32;
    private const int CorpusMax = 1_000;
    private const ulong VariantSalt = 0x677569646564;

    /// <summary>Equal to the default of <see cref="ExplorerOptions.RunTimeMax"/> for a single run.</summary>
    private static readonly TimeSpan BatchTimeMax = TimeSpan.FromMinutes(10);

    private readonly IPlannedScenario _scenario;
    private readonly GuidedOptions _options;
    private readonly GuidedCorpus _corpus = new(CorpusMax);
    private readonly PairCensus _census = new();
    private readonly HashSet<ushort> _pairs = [];
    private readonly List<GuidedFinding> _findings = [];
    private readonly Stopwatch _clock = new();
    private long _created;
    private long _fresh;
    private long _runs;
    private long _steps;
    private long _lastNew;
    private ulong _hash;

    /// <param name="scenario">The scenario to run.</param>
    /// <param name="options">The campaign options, which are validated here.</param>
    public GuidedCampaign(IPlannedScenario scenario, GuidedOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _options = options;
    }

    /// <summary>Called on the calling thread after every batch, with the numbers of runs, covered pairs and kept runs.</summary>
    public Action<long, int, int>? Progress { get; init; }

    private bool IsFlat => _options.FlatRuns is { } flat && _runs - _lastNew >= flat;

    private bool HasEnded => (_findings.Count > 0 && !_options.KeepGoing) || IsFlat || _runs >= (_options.Runs ?? long.MaxValue);

    /// <summary>
    /// Runs until a limit or a violation. Cancellation ends the campaign promptly and returns a report of the work so far.
    /// </summary>
    public GuidedReport Run(CancellationToken cancellation)
    {
        if (_clock.IsRunning)
        {
            throw new InvalidOperationException("a campaign runs once");
        }

        _clock.Start();
        TimeSpan cpuBefore = Environment.CpuUsage.TotalTime;
        while (!HasEnded && !cancellation.IsCancellationRequested && _clock.Elapsed < (_options.Time ?? TimeSpan.MaxValue))
        {
            GuidedCandidate[] batch = [.. Enumerable.Range(0, BatchLength).Select(_ => Next())];
            (RunDigest Run, Coverage Shown)[] results = ParallelRunner.Run(
                [.. batch.Select(candidate => (Func<(RunDigest, Coverage)>)(() => RunOnce(candidate, cancellation)))],
                _options.Jobs,
                BatchTimeMax,
                (place, wasBegun) =>
                    (new RunDigest { Seed = batch[place].Case.Seed, Violation = wasBegun ? EndlessStep.Violation : null,
                    Unfinished = !wasBegun }, new Coverage()));
            for (int i = 0; i < batch.Length && !HasEnded; i++)
            {
                Count(batch[i], results[i].Run, results[i].Shown);
            }

            Progress?.Invoke(_runs, _pairs.Count, _corpus.Count);
        }

        TimeSpan cpuTime = Environment.CpuUsage.TotalTime - cpuBefore;
        return Report(cpuTime, cancellation);
    }

    private GuidedCandidate Next()
    {
        var draws = new PlanChoices(new SeededChoices(Seeds.Derive(_options.FromSeed ^ VariantSalt, (ulong)_created++)));
        ulong seed = Seeds.Derive(_options.FromSeed, (ulong)_created);
        return _corpus.Count == 0 || draws.Draw("fresh", 100) < _options.FreshPercent
            ? new GuidedCandidate(Fresh(_options.FromSeed + (ulong)_fresh++), IsFresh: true)
            : new GuidedCandidate(GuidedCorpus.Vary(() => _corpus.Choose(draws), Fresh, seed, draws), IsFresh: false);
    }

    private FailingCase Fresh(ulong seed) =>
        FailingCase.Of(seed, _scenario.Plan(new ScenarioRequest { Seed = seed, Profile = _options.Profile }));

    private (RunDigest Run, Coverage Shown) RunOnce(GuidedCandidate candidate, CancellationToken cancellation)
    {
        var shown = new Coverage();
        var digest = new RunDigest { Seed = candidate.Case.Seed };
        try
        {
            ScenarioOutcome outcome = _scenario.Run(
                new ScenarioRequest { Seed = candidate.Case.Seed, Profile = _options.Profile, Choices = candidate.Case.CreateChoices(),
                Coverage = shown, Abort = cancellation },
                candidate.Case.Plan);
            return (digest with { Result = outcome.Result, Violation = outcome.Result.Violation, Unfinished = outcome.Result.Stopped },
                shown);
        }
#pragma warning disable CA1031 // A scenario that throws is a finding about the harness; the campaign reports it with its run.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return (digest with { Violation = SeedRunner.Thrown(exception) }, shown);
        }
    }

    private void Count(GuidedCandidate candidate, RunDigest run, Coverage shown)
    {
        if (run.Unfinished)
        {
            return;
        }

        _runs++;
        _steps += run.Result?.Steps ?? 0;
        _hash = StableHash.Combine(_hash, run.Result?.Hash ?? 0);
        if (candidate.IsFresh)
        {
            _census.Add(shown.Pairs);
        }

        int pairsBefore = _pairs.Count;
        _pairs.UnionWith(shown.Pairs);
        _lastNew = _pairs.Count > pairsBefore ? _runs : _lastNew;
        _corpus.Offer(candidate.Case, shown, hasPassed: run.Violation is null);
        if (run.Violation is { } violation)
        {
            CountViolation(candidate, run, violation);
        }
    }

    private void CountViolation(GuidedCandidate candidate, RunDigest run, Violation violation)
    {
        int known = _findings.FindIndex(finding => ViolationSignature.AreSame(finding.First, violation));
        if (known >= 0)
        {
            _findings[known] = _findings[known] with { Runs = _findings[known].Runs + 1 };
            return;
        }

        (string? path, string? problem) = run.Result is null ? (null, "the run has no end that could be recorded") : Save(candidate.Case);
        _findings.Add(new GuidedFinding(violation, candidate.Case, candidate.IsFresh, _runs, Runs: 1, path, problem));
    }

    private (string? Path, string? Problem) Save(FailingCase failing)
    {
        if (_options.ArtifactFolder is not { } folder)
        {
            return (null, null);
        }

        try
        {
            RunArtifact artifact = RunRecorder.Record(
                _scenario, failing, new ScenarioRequest { Seed = failing.Seed, Profile = _options.Profile });
            return ((artifact with { Variant = "guided" }).Save(folder), null);
        }
        catch (ArtifactException exception)
        {
            return (null, exception.Message);
        }
    }

    private GuidedReport Report(TimeSpan cpuTime, CancellationToken cancellation) => new()
    {
        Runs = _runs,
        FreshRuns = _census.Runs,
        Steps = _steps,
        Pairs = _pairs.Count,
        FreshPairs = _census.Pairs,
        Kept = _corpus.Count,
        RunsSinceNew = _runs - _lastNew,
        NewChance = _census.NewChance,
        UnseenLeast = _census.UnseenLeast,
        IsFlat = IsFlat,
        Findings = [.. _findings],
        WallTime = _clock.Elapsed,
        CpuTime = cpuTime,
        Interrupted = cancellation.IsCancellationRequested,
        Hash = _hash,
    };
}
