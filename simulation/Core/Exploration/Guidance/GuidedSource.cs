// Coverage-guided exploration. A run is kept if it covers a new pair of places, or a known pair with a new count bucket. Variants of kept
// runs are then tried: the same plan with another seed, or crossed with another plan. Each observed run adds one case to a queue of fixed
// length, so the cases do not depend on the number of threads.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Guidance;

/// <summary>Fresh seeds, and variants of the runs that reached new coverage. The campaign applies the limits of runs and time.</summary>
internal sealed class GuidedSource(IPlannedScenario scenario, GuidedOptions options) : ICaseSource
{
    private const int CasesAhead = 32;
    private const int CorpusMax = 1_000;
    private const ulong VariantSalt = 0x677569646564;

    private readonly GuidedCorpus _corpus = new(CorpusMax);
    private readonly PairCensus _census = new();
    private readonly HashSet<ushort> _pairs = [];
    private readonly Queue<Guided> _ahead = [];
    private long _created;
    private ulong _freshSeed = options.FromSeed;
    private long _lastNew;
    private ulong _hash;

    public long Runs { get; private set; }

    public int Pairs => _pairs.Count;

    public int Kept => _corpus.Count;

    public bool IsFinished => Runs - _lastNew >= options.FlatRuns;

    public RunCase? Next()
    {
        DrawAhead();
        return _ahead.TryDequeue(out Guided? next) ? next with { Coverage = new Coverage(), Label = "guided" } : null;
    }

    public IReadOnlyList<RunCase> Observe(RunDigest run)
    {
        var tried = (Guided)run.Case;

        // An abandoned thread may still change its coverage.
        Coverage shown = run.Result is null ? new Coverage() : tried.Coverage!;
        Runs++;
        _hash = StableHash.Combine(_hash, run.Result?.Hash ?? 0);
        if (tried.IsFresh)
        {
            _census.Add(shown.Pairs);
        }

        int pairsBefore = _pairs.Count;
        _pairs.UnionWith(shown.Pairs);
        _lastNew = _pairs.Count > pairsBefore ? Runs : _lastNew;
        _corpus.Offer(run);
        DrawAhead();
        return [];
    }

    public GuidedReport Report(CampaignReport campaign) => new()
    {
        Runs = Runs,
        FreshRuns = _census.Runs,
        Steps = campaign.Steps,
        Pairs = Pairs,
        FreshPairs = _census.Pairs,
        Kept = Kept,
        RunsSinceNew = Runs - _lastNew,
        NewChance = _census.NewChance,
        UnseenLeast = _census.UnseenLeast,
        IsFlat = IsFinished,
        Findings = [.. campaign.Violations.Select(FindingOf).OrderBy(static finding => finding.FirstRun)],
        WallTime = campaign.WallTime,
        CpuTime = campaign.CpuTime,
        Interrupted = campaign.Interrupted,
        Hash = _hash,
        Shortcoming = campaign.Shortcoming,
    };

    private static GuidedFinding FindingOf(ViolationGroup group)
    {
        (_, long number, bool isFresh) = (Guided)group.Case;
        return new GuidedFinding(group.First, group.GivenCase!, isFresh, number, group.Runs, group.ArtifactPath, group.ArtifactProblem);
    }

    private void DrawAhead()
    {
        while (_created < Runs + CasesAhead)
        {
            var draws = new PlanChoices(new SeededChoices(Seeds.Derive(options.FromSeed ^ VariantSalt, (ulong)_created++)));
            bool isFresh = _corpus.Count == 0 || draws.Draw("fresh", 100) < options.FreshPercent;
            FailingCase drawn = isFresh ? Fresh(_freshSeed++)
                : GuidedCorpus.Vary(() => _corpus.Choose(draws), Fresh, Seeds.Derive(options.FromSeed, (ulong)_created), draws);
            _ahead.Enqueue(new Guided(drawn.Seed, _created, isFresh) { Plan = drawn.Plan });
        }
    }

    private FailingCase Fresh(ulong seed) =>
        FailingCase.Of(seed, scenario.Plan(new ScenarioRequest { Seed = seed, Profile = options.Profile }));

    private sealed record Guided(ulong Seed, long Number, bool IsFresh) : RunCase(Seed)
    {
        public override string Describe() => FormattableString.Invariant($"run {Number:N0}, {(IsFresh ? "a fresh seed" : "a variant")}");
    }
}
