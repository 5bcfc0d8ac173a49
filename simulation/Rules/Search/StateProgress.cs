using SimGraph.Rules.Coverage;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

/// <summary>Remembers how far the screenings of one request have come in one state of its data.</summary>
/// <param name="first">The job of its first screening.</param>
/// <param name="log">The log of the request.</param>
internal sealed class StateProgress(ScreenJob first, TrialLog log)
{
    private const int ScreeningsMax = 16;

    private readonly List<(RequestTrial Trial, string Cause)> _errors = [];
    private IReadOnlyList<PlannedTrial> _remaining = [];
    private int _screenings;

    // The first pass that has trials which no screening has listed yet.
    private Pass? _unlisted = first.Plan.State is null ? Pass.First : Pass.Third;

    /// <summary>The job that continues it.</summary>
    public ScreenJob Job { get; set; } = first;

    /// <summary>The pass of its next screening; null if it needs none.</summary>
    public Pass? Due => _remaining.Select(one => (Pass?)one.PassAfter(Failed)).Append(_unlisted).Min();

    // The trials whose errors count as known. A suspicion that its confirmation has refuted is not among them, and so postpones no trial.
    private IEnumerable<RequestTrial> Failed => from error in _errors where log.HasError(error.Cause) select error.Trial;

    // After a false suspicion, the next screening tries all remaining trials. Otherwise each further false one would cost a screening.
    public ScreenJob JobFor(Pass pass) => Job with { Pass = pass, Failed = [.. Failed], TrustsSuspects = Failed.Count() == _errors.Count };

    /// <summary>Leaves out its remaining trials. The caller reports the gap.</summary>
    public void Abandon() => (_unlisted, _remaining) = (null, []);

    /// <summary>Takes the report of a batch. Its suspects are screened again, and those with errors at once.</summary>
    public void ContinueAfterBatch(ScreenReport report, TrialResult[] cleared, Suspect[] errors)
    {
        Job = Job with { Batch = BatchResult.Of(report, cleared) };
        _unlisted = errors is not [] || report.EndedAt is not null ? Pass.First : Pass.Second;

        // A generated file may end with a second request that competes with this one. That request is known only after the file has run
        // alone, so overlaps with it wait for pass 2, unless they are needed to show a suspected error.
        bool needsRival = errors.GroupBy(static one => one.Expected?.Cause).Any(static same => same.All(HasPartner));
        if (report.EndedAt is null && !needsRival)
        {
            Job = Job with { Plan = Job.Plan with { Partners = [], HasRival = false } };
        }

        static bool HasPartner(Suspect suspect) => suspect.Job.Trial.Partner is not null;
    }

    /// <summary>Takes the report of a screening, and returns the trials that need runs of their own.</summary>
    public RequestTrial[] Continue(SearchRun run, ScreenReport report, IEnumerable<Suspect> suspects)
    {
        var job = (ScreenJob)run.Job;
        _errors.AddRange(from one in suspects where one.Expected is { IsError: true } select (one.Job.Trial, one.Expected!.Cause));
        RequestTrial[] unscreened = [.. report.NeedOwnRuns, .. Unscreenable(report, job.Pass, run.Result.HasPassed)];
        _remaining = [.. report.Remaining.ExceptBy(unscreened, static one => one.Trial)];
        _unlisted = job is { Pass: Pass.First, Plan.IsDirect: false } ? Pass.Second : null;
        EarlierTrial[] tried = [.. report.Cleared, .. report.Trials.Select(EarlierTrial.Of)];
        Job = Job with
        {
            Batch = null,
            Skipped = [.. Job.Skipped, .. tried.Select(static one => one.Trial), .. unscreened],
            Derived = [.. Job.Derived.Union(report.Derived)],
            Earlier = [.. Job.Earlier, .. tried],
            StepBudget = report.EndedAt is null ? Job.StepBudget : Job.StepBudget * 2,
        };
        return unscreened;
    }

    private IEnumerable<RequestTrial> Unscreenable(ScreenReport report, Pass pass, bool hasPassed)
    {
        if (report.EndedAt is not { } next)
        {
            return [];
        }

        // If faults damage the process again and again, screening saves nothing.
        if (++_screenings >= ScreeningsMax)
        {
            return from one in report.Remaining where one.Pass <= pass select one.Trial;
        }

        bool wasUnderWay = report.Trials is [] || !hasPassed;
        return wasUnderWay ? [next] : [];
    }
}
