// There are far more combinations of site and fault than a campaign has time for. So sweeps receive a fixed share of its steps, and the
// rarest and cheapest combinations that have not been tried come first. The planner sees runs in a fixed order and never reads a clock,
// so its decisions are the same with any number of threads.
//
// Rarity is counted here, over the campaign. A run only reports its sites, so a seed still depends on no earlier run. A probe at the start
// of a rare procedure gives it priority. All turns of a loop have the same sites, so the system marks the steps of long operations.
// Sweeping every window completely would take hundreds of runs for each probe, so a short campaign tries only the most promising points.
//
// Some defects need a fault between two particular steps of a rare procedure, such as the installation of a snapshot. A seed draws its
// faults before it knows whether that procedure will occur, so the two rarely coincide. A sweep therefore repeats an earlier seed with one
// more fault at such a moment. That fault is part of the plan, so recording and shrinking need nothing new. Copying the world at that
// moment would save the repeated steps, but .NET cannot copy suspended async methods.

using System.Runtime.InteropServices;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Faults;

namespace SimGraph.Simulation.Exploration.Sweeps;

/// <summary>Learns what is rare in one scenario, and chooses the sweeps. Not thread-safe.</summary>
internal sealed class SweepPlanner : ISweepPlanner
{
    /// <summary>The share of all steps that sweeps may use.</summary>
    public const int SharePercent = 35;

    /// <summary>A round of sweeps follows this many seeds.</summary>
    public const int SeedsPerRound = 24;

    /// <summary>The part of each round that operations with marked steps may use.</summary>
    private const int OperationsPercent = 50;

    /// <summary>A probe is rare if at most one in this many runs hits it.</summary>
    private const int RareOneIn = 4;

    /// <summary>Building and checking a world takes as long as this many steps.</summary>
    private const int StepsPerRun = 2_000;

    private const int FaultsMax = 3;
    private const int CandidatesMax = 20_000;
    private const int RememberedMax = 200_000;
    private const int RoundMax = 500;
    private const double NewPairFactor = 0.7;
    private const double OtherTaskFactor = 3;
    private const double FurtherFaultFactor = 3;

    private readonly Dictionary<ulong, SweepTally> _tallies = [];
    private readonly Dictionary<(ulong? Probe, ulong Site), SweepCandidate> _known = [];
    private readonly List<SweepCandidate> _candidates = [];
    private readonly SortedDictionary<ulong, SweptOperation> _operations = [];
    private readonly HashSet<(ulong Earlier, ulong Later)> _pairs = [];
    private readonly HashSet<ulong> _tried = [];
    private long _seeds;
    private long _credit;

    public IReadOnlyList<RunCase> Add(RunDigest run)
    {
        var sweep = run.Case as Sweep;
        long steps = (run.Result?.Steps ?? 0) + StepsPerRun;
        _credit += sweep is null ? steps * SharePercent / (100 - SharePercent) : -steps;
        _seeds += sweep is null ? 1 : 0;
        if (run is { Violation: null, Windows: { Kinds.Count: > 0 } windows } && (sweep?.Faults.Count ?? 0) < FaultsMax)
        {
            Learn(new Sweep(run.Case.Seed, sweep?.Faults ?? []) { Probe = sweep?.Probe }, windows, steps - windows.LastStep);
        }

        return sweep is null && _seeds % SeedsPerRound == 0 ? PlanRound() : [];
    }

    /// <summary>A swept run is continued only where it has reached a new site or a new pair of rare probes.</summary>
    private void Learn(Sweep run, RunWindows windows, long finalSteps)
    {
        bool isSeed = run.Faults.Count == 0;
        if (isSeed)
        {
            OfferOperations(run.Seed, windows, finalSteps);
        }

        double factor = isSeed ? 1 : FurtherFaultFactor * run.Faults.Count;
        int allowed = SweepFault.All.Select((fault, index) => windows.Kinds.Contains(fault.Kind) ? 1 << index : 0).Sum();
        foreach ((int hits, SweepPoint point) in windows.Sites)
        {
            if (Count(point.Site, hits).Runs == 1 || isSeed)
            {
                CandidateOf(probe: null, point)?.Offer(run, point, point.Step + finalSteps, factor, allowed);
            }
        }

        foreach ((ulong probe, int hits) in windows.Probes)
        {
            Count(probe, hits);
        }

        List<ulong> earlier = run.Probe is { } swept ? [swept] : [];
        foreach (RunWindows.Window window in windows.Windows)
        {
            SweepTally probe = TallyOf(window.Probe);
            if (probe.Runs > 1 && probe.Runs * RareOneIn > _seeds)
            {
                continue;
            }

            bool isNewPair = AddPairs(earlier, window.Probe);
            ReadOnlySpan<SweepPoint> points = isSeed || isNewPair ? windows.PointsOf(window) : [];
            foreach (SweepPoint point in points)
            {
                double own = factor * (isNewPair ? NewPairFactor : 1) * (point.Task == points[0].Task ? 1 : OtherTaskFactor);
                CandidateOf(probe, point)?.Offer(run, point, point.Step + finalSteps, own, allowed);
            }
        }
    }

    /// <summary>Returns whether one of the pairs is new.</summary>
    private bool AddPairs(List<ulong> earlier, ulong probe)
    {
        int known = _pairs.Count;
        foreach (ulong other in earlier)
        {
            if (other != probe && _pairs.Count < RememberedMax)
            {
                _pairs.Add((other, probe));
            }
        }

        earlier.Add(probe);
        return _pairs.Count > known;
    }

    private List<Sweep> PlanRound()
    {
        var round = new List<Sweep>();
        long left = _credit - PlanOperations(round, _credit * OperationsPercent / 100);
        while (left > 0 && round.Count < RoundMax && Best() is ({ } candidate, int fault))
        {
            TriggeredFault<MachineFaultKind> trigger = SweepFault.All[fault].At(candidate.Point, candidate.Take(fault));
            var sweep = new Sweep(candidate.Run.Seed, [.. candidate.Run.Faults, trigger]) { Probe = candidate.Probe };

            // The windows of several probes can contain the same point.
            if (IsNew(sweep))
            {
                round.Add(sweep);
                left -= candidate.Steps;
            }
        }

        // Steps that found no use are not saved for later.
        _credit -= Math.Max(0, left);
        return round.ConvertAll(static sweep => sweep with { Swept = string.Join(' ', sweep.ToNumbers()) });
    }

    /// <summary>Operations share their budget equally, however frequent they are. Returns the part of it that they use.</summary>
    private long PlanOperations(List<Sweep> round, long budget)
    {
        long used = 0;
        while (used < budget && round.Count < RoundMax && LeastSwept() is { } operation)
        {
            (Sweep sweep, long cost) = operation.Take();
            round.Add(sweep);
            used += cost;
        }

        return used;
    }

    private SweptOperation? LeastSwept() =>
        _operations.Values.Where(static operation => operation.HasSweep).MinBy(static operation => operation.Spent);

    private void OfferOperations(ulong seed, RunWindows windows, long finalSteps)
    {
        foreach ((ulong probe, OperationSteps steps) in windows.Operations)
        {
            if (!_operations.TryGetValue(probe, out SweptOperation? operation) && _operations.Count < CandidatesMax)
            {
                operation = new SweptOperation();
                _operations.Add(probe, operation);
            }

            operation?.Offer(seed, windows, steps.Points, finalSteps);
        }
    }

    private bool IsNew(Sweep sweep)
    {
        if (_tried.Count >= RememberedMax)
        {
            _tried.Clear();
        }

        return _tried.Add(sweep.ToNumbers().Aggregate(sweep.Seed, StableHash.Combine));
    }

    private (SweepCandidate? Candidate, int Fault) Best()
    {
        (SweepCandidate? Candidate, int Fault) best = (null, 0);
        double lowest = double.PositiveInfinity;
        foreach (SweepCandidate candidate in _candidates)
        {
            if (candidate.Untried != 0 && candidate.Next(_seeds) is var (fault, score) && score < lowest)
            {
                (best, lowest) = ((candidate, fault), score);
            }
        }

        return best;
    }

    /// <summary>Returns null for a new candidate if there are too many.</summary>
    private SweepCandidate? CandidateOf(SweepTally? probe, in SweepPoint point)
    {
        if (!_known.TryGetValue((probe?.Key, point.Site), out SweepCandidate? candidate) && _candidates.Count < CandidatesMax)
        {
            candidate = new SweepCandidate(TallyOf(point.Site), probe, probe ?? TallyOf(point.Task));
            _known.Add((probe?.Key, point.Site), candidate);
            _candidates.Add(candidate);
        }

        return candidate;
    }

    private SweepTally Count(ulong key, int hits)
    {
        SweepTally tally = TallyOf(key);
        tally.Hits += hits;
        tally.Runs++;
        return tally;
    }

    private SweepTally TallyOf(ulong key) => _tallies.Count >= RememberedMax ? _tallies.GetValueOrDefault(key) ?? new SweepTally(key)
        : CollectionsMarshal.GetValueRefOrAddDefault(_tallies, key, out _) ??= new SweepTally(key);
}
