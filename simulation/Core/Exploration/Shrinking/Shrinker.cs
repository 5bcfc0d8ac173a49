// Makes a failing run smaller: it takes the first smaller variant that still fails in the same way, and repeats from there until none does
// (delta debugging, Zeller and Hildebrandt 2002, over plans instead of lines). Candidates have a fixed order, and the first successful one
// in that order wins, whichever thread finishes first. The result therefore does not depend on the number of threads, unless the time runs
// out.

using System.Collections.Immutable;
using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Shrinks one failure. An instance runs only once.</summary>
public sealed class Shrinker
{
    private const int StepsFactor = 2;
    private const long StepsLeast = 5_000;
    private const ulong SeedsMax = 16;
    private const ulong SmallSeedsMax = 8;

    private readonly IPlannedScenario _scenario;
    private readonly ShrinkOptions _options;
    private readonly Stopwatch _clock = new();
    private FailingCase _smallest;
    private ScenarioOutcome? _first;
    private SameFailure? _same;
    private ScenarioOutcome? _last;
    private long _fewestSteps;
    private bool _isFixing;
    private long _candidates;
    private long _accepted;

    /// <param name="scenario">The scenario that the case belongs to.</param>
    /// <param name="failing">The run that fails.</param>
    /// <param name="options">The search limits, which are validated here.</param>
    public Shrinker(IPlannedScenario scenario, FailingCase failing, ShrinkOptions options)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(failing);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _scenario = scenario;
        _options = options;
        _smallest = failing;
    }

    /// <summary>
    /// Called on the calling thread for every smaller case, with its outcome and the numbers of tried and accepted cases.
    /// </summary>
    public Action<ScenarioOutcome, long, long>? Progress { get; init; }

    private bool IsTimeUp => _clock.Elapsed >= _options.Time;

    private long FaultsMax => FaultsOf(_isFixing ? _last! : _first!);

    /// <summary>
    /// Shrinks, on the calling thread and others, until no candidates remain or the time is up. Cancellation returns the smallest case so
    /// far.
    /// </summary>
    /// <returns>Null when the case does not fail.</returns>
    public ShrinkReport? Run(CancellationToken cancellation)
    {
        if (_clock.IsRunning)
        {
            throw new InvalidOperationException("a shrinker runs once");
        }

        _clock.Start();
        _first = _last = _scenario.Run(
            new ScenarioRequest { Seed = _smallest.Seed, Choices = _smallest.CreateChoices(), Abort = cancellation }, _smallest.Plan);
        if (_first.Result.Violation is not { } wanted)
        {
            return null;
        }

        _same = new SameFailure(_scenario, wanted, cancellation);
        _fewestSteps = _first.Result.Steps;
        TryAll(Small, cancellation);
        bool isFinished = false;
        while (!isFinished && !IsTimeUp && !cancellation.IsCancellationRequested)
        {
            isFinished = !TryRound(cancellation);
        }

        // Runs once, at the end: rounding can make a number larger, so alternating with the earlier passes might never terminate.
        TryAll(Readable, cancellation);

        return new ShrinkReport(
            _smallest, _first, _last, _candidates, _accepted, _clock.Elapsed,
            isFinished && !IsTimeUp && !cancellation.IsCancellationRequested);
    }

    /// <summary>Runs each pass once. Returns false if nothing got smaller.</summary>
    private bool TryRound(CancellationToken cancellation)
    {
        long before = _accepted;
        foreach (Func<IEnumerable<(string Key, FailingCase Case)>> pass in (Func<IEnumerable<(string Key, FailingCase Case)>>[])[Less,
            Plainer, Reseeded])
        {
            TryAll(pass, cancellation);
        }

        // A constant answer can cause faults itself, so fixing a site must not add faults to the smallest run so far.
        _isFixing = true;
        TryAll(Fixed, cancellation);
        _isFixing = false;
        return _accepted > before;
    }

    private void TryAll(Func<IEnumerable<(string Key, FailingCase Case)>> pass, CancellationToken cancellation)
    {
        var tried = new HashSet<string>(StringComparer.Ordinal);
        while (!IsTimeUp && !cancellation.IsCancellationRequested && TryNext(pass, tried, cancellation))
        {
        }
    }

    /// <summary>Accepts the first smaller variant that fails in the same way and has not been tried in this pass.</summary>
    private bool TryNext(Func<IEnumerable<(string Key, FailingCase Case)>> pass, HashSet<string> tried, CancellationToken cancellation)
    {
        var batch = new List<(string Key, FailingCase Case)>();
        foreach ((string key, FailingCase neighbour) in pass())
        {
            if (tried.Contains(key))
            {
                continue;
            }

            batch.Add((key, neighbour));
            if (batch.Count == _options.Jobs)
            {
                if (TryBatch(batch, tried))
                {
                    return true;
                }

                if (IsTimeUp || cancellation.IsCancellationRequested)
                {
                    return false;
                }
            }
        }

        return batch.Count > 0 && TryBatch(batch, tried);
    }

    private bool TryBatch(List<(string Key, FailingCase Case)> batch, HashSet<string> tried)
    {
        long stepsMax = Math.Max(StepsLeast, _fewestSteps * StepsFactor);
        ScenarioOutcome?[] outcomes = ParallelRunner.Run(
            [.. batch.Select(candidate => (Func<ScenarioOutcome?>)(() => _same!.Find(candidate.Case, stepsMax)))], _options.Jobs,
            _options.Time - _clock.Elapsed, static (_, _) => null);
        _candidates += batch.Count;
        for (int i = 0; i < batch.Count; i++)
        {
            tried.Add(batch[i].Key);
            if (outcomes[i] is { } outcome && FaultsOf(outcome) <= FaultsMax)
            {
                _smallest = batch[i].Case;
                _last = outcome;
                _fewestSteps = Math.Min(_fewestSteps, outcome.Result.Steps);
                _accepted++;
                Progress?.Invoke(outcome, _candidates, _accepted);
                batch.Clear();
                return true;
            }
        }

        batch.Clear();
        return false;
    }

    /// <summary>Much smaller plans, each with several seeds. One run of the full plan takes as long as many of these.</summary>
    private IEnumerable<(string Key, FailingCase Case)> Small() => WithSeeds(PlanEdits.ToFraction(_smallest.Plan), SmallSeedsMax);

    private IEnumerable<(string Key, FailingCase Case)> Less() => Edited(PlanEdits.ToLess(_smallest.Plan));

    private IEnumerable<(string Key, FailingCase Case)> Plainer() => Edited(PlanEdits.ToPlainer(_smallest.Plan));

    private IEnumerable<(string Key, FailingCase Case)> Readable() => Edited(PlanEdits.ToReadable(_smallest.Plan));

    private IEnumerable<(string Key, FailingCase Case)> Edited(IEnumerable<PlanEdit> edits) =>
        edits.Select(edit => (edit.Key, _smallest with { Plan = edit.Plan }));

    /// <summary>Fixes choice sites to constant answers: all remaining sites, then halves, and so on down to single sites.</summary>
    private IEnumerable<(string Key, FailingCase Case)> Fixed()
    {
        string[] open = OpenSites();
        foreach (FixedAnswer answer in (FixedAnswer[])[FixedAnswer.Largest, FixedAnswer.Least])
        {
            for (int length = open.Length; length >= 1; length /= 2)
            {
                for (int from = 0; from < open.Length; from += length)
                {
                    string[] some = open[from..Math.Min(from + length, open.Length)];
                    ImmutableSortedDictionary<string, FixedAnswer> more = _smallest.Fixed.AddRange(
                        some.Select(site => KeyValuePair.Create(site, answer)));
                    yield return ($"{string.Join(' ', some)} {answer}", _smallest with { Fixed = more });
                }
            }
        }
    }

    /// <summary>
    /// Reduced plans with other seeds: a failure that one seed hits in its thousandth operation, another may hit in its first.
    /// </summary>
    private IEnumerable<(string Key, FailingCase Case)> Reseeded() => WithSeeds(PlanEdits.ToLess(_smallest.Plan), SeedsMax);

    private IEnumerable<(string Key, FailingCase Case)> WithSeeds(IEnumerable<PlanEdit> edits, ulong seedsMax)
    {
        foreach (PlanEdit edit in edits)
        {
            for (ulong seed = 1; seed <= seedsMax; seed++)
            {
                yield return ($"{edit.Key} with seed {seed}", _smallest with { Plan = edit.Plan, Seed = seed });
            }
        }
    }

    private static long FaultsOf(ScenarioOutcome outcome) => outcome.Result.Faults.Values.Sum();

    private string[] OpenSites()
    {
        var sites = new SiteCollector(_smallest.CreateChoices());
        _scenario.Run(new ScenarioRequest { Seed = _smallest.Seed, Choices = sites }, _smallest.Plan);
        return [.. sites.Sites.Where(site => !_smallest.Fixed.ContainsKey(site))];
    }
}
