using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

/// <summary>Gives the suspects of one request their own runs, and adds the confirmed ones to its log.</summary>
/// <param name="log">The log of the request.</param>
/// <param name="isFile">See <see cref="ObservedTest.IsFile"/>.</param>
internal sealed class Confirmations(TrialLog log, bool isFile)
{
    private const int AttemptsPerCause = 3;

    private readonly List<Suspect> _waiting = [];
    private readonly HashSet<RequestTrial> _known = [];
    private readonly List<(string Cause, bool IsError)> _attempts = [];
    private (Suspect Suspect, IEnumerator<SearchRun> Runs)? _current;

    /// <summary>The suspects that are not decided yet.</summary>
    public IEnumerable<Suspect> Open => _current is var (suspect, _) ? _waiting.Append(suspect) : _waiting;

    /// <summary>Takes the suspects of a screening. The gravest get their runs first.</summary>
    /// <param name="suspects">The suspects.</param>
    /// <param name="planned">All trials of that screening and of earlier ones.</param>
    public void Add(IEnumerable<Suspect> suspects, IEnumerable<RequestTrial> planned)
    {
        _known.UnionWith(planned);
        _waiting.AddRange(suspects.OrderByDescending(static one => one.Expected?.Gravity ?? (false, IsMajor: true, false)));
        DropExplained();
    }

    /// <summary>Returns the next run of a pass; null if it has none.</summary>
    public SearchRun? Next(Pass pass, IReadOnlyList<string> tests)
    {
        while (_current is null && _waiting.Find(one => one.Pass <= pass) is { } suspect)
        {
            _waiting.Remove(suspect);
            _current = (suspect, RunsOf(suspect, tests).GetEnumerator());
            Continue();
        }

        return _current?.Runs.Current;
    }

    /// <summary>Call it when that run has its result.</summary>
    public void Continue()
    {
        if (!_current!.Value.Runs.MoveNext())
        {
            _current = null;
            DropExplained();
        }
    }

    private void DropExplained() => _waiting.RemoveAll(one => one.Expected is { } verdict && log.IsConfirmed(verdict));

    private IEnumerable<SearchRun> RunsOf(Suspect suspect, IReadOnlyList<string> tests)
    {
        if (!IsWorthARun(suspect))
        {
            yield break;
        }

        ConfirmJob job = suspect.Job with { Waits = suspect.Expected is { NeedsTime: true } };
        var own = new SearchRun(tests, job);
        yield return own;
        AddFurtherOrders(own);
        if (own.Finding?.Verdict is { } early && !log.IsConfirmed(early))
        {
            // The run may be the first to show the breach, and so has not yet tried its doubt.
            ConfirmJob full = job with
            {
                Waits = job.Waits || early.NeedsTime,
                Retries = job.Retries || early.NeedsRetry,
                ReadPeriod = early.ReadPeriod,
            };
            if (full != job)
            {
                yield return own = new SearchRun(tests, full);
            }
        }

        Count(suspect, own);
        if (own.Finding?.Verdict is { } verdict && !log.IsConfirmed(verdict))
        {
            foreach (SearchRun run in AssertionCheck.Conclude(own, isFile, log))
            {
                yield return run;
            }
        }
    }

    // Screening derives the further orders only from the trials that it has executed itself.
    private void AddFurtherOrders(SearchRun own)
    {
        if (own.Result.Report is ConfirmReport { Result: { } result } && !log.Tried.Contains(result.Trial))
        {
            IEnumerable<RequestTrial> ofState = _known.Where(trial => trial.State == result.Trial.State);
            List<RequestTrial> orders = TrialList.After(result, ofState, gap => log.Add(gap));
            _waiting.AddRange(orders.Where(_known.Add).Select(order => Suspect.Of(order, own.Job.Plan)));
        }
    }

    private void Count(Suspect suspect, SearchRun own)
    {
        var report = own.Result.Report as ConfirmReport;
        log.Add(report?.Gaps ?? []);
        if (own.Result.Race is { } race)
        {
            log.Count(suspect.Job.Trial, race);
            log.Confirmed.Add(own);
            return;
        }

        if (report?.Result is not { IsInjected: true } result)
        {
            log.Add(report?.Result is null ? own.Gap : RequestGaps.NotInjected);
            return;
        }

        RequestPlan plan = own.Job.Plan;
        log.Count(result, plan, own.Finding?.Verdict, isDecided: !report.Gaps.Contains(RequestGaps.CacheNotChecked));
        if (suspect.Expected is { } expected && new RequestJudge(plan).Judge(result with { Later = [] })?.Cause == expected.Cause)
        {
            // The suspicion of screening was right, even if the following hour has repaired the data.
            _attempts.Remove((expected.Cause, expected.IsError));
        }
    }

    private bool IsWorthARun(Suspect suspect)
    {
        if (suspect.Expected is { } verdict)
        {
            _attempts.Add((verdict.Cause, verdict.IsError));
            bool hasAttemptsLeft = _attempts.Count(attempt => attempt == _attempts[^1]) <= AttemptsPerCause;
            log.Add(hasAttemptsLeft ? [] : [RequestGaps.Unconfirmed]);
            return hasAttemptsLeft;
        }

        // Without the checks of screening, a factory that resets the database would be blamed.
        if (suspect.Job.Trial == RequestTrial.IdleRestart)
        {
            log.Add(RequestGaps.NewHostFails);
            return false;
        }

        bool repeatsCause = suspect.Job.Plan.Shortcuts.HasFlag(Shortcuts.OneConfirmation) && IsStaleAlready(suspect.Job.Trial);
        log.OmitsKnownCause |= repeatsCause;
        return !repeatsCause;
    }

    // All orders and faults of a reader and a writer have one rule and one entry, and so can only show one cause. But after
    // a warning, another order may show that the entry never expires.
    private bool IsStaleAlready(RequestTrial trial) => trial is { HasWriter: true, UsesReplica: false } && log.Confirmed.Exists(run =>
        run.Finding is { Trial.HasWriter: true, Verdict.IsError: true } known && known.Trial.Partner == trial.Partner);
}
