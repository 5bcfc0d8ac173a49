using System.Runtime.ExceptionServices;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Ownership;
using SimGraph.Regression.Verdicts;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Regression.Executions;

/// <summary>Executes the jobs of a <see cref="TrialSearch"/> for one request, and leaves the rows as it has found them.</summary>
internal sealed class RealSearch(TestRequest target, TestRequest? partner, DatabaseEvents events, RowGaps gaps, TrialReport report)
{
    public const string CheckInSimulator = "Check that with simgraph test --faults.";

    private static readonly CoverageGap LateCalls =
        new(GapKind.NotCompared, "The request starts a task that uses the database later.", CheckInSimulator);

    private readonly ActorGroup _group = new();

    // The third pass repeats the request until it is refused, which may use up a rate limit. So earlier suspects are confirmed first.
    private readonly TrialSearch _search =
        new(new TrialSearchOptions { SeparatePasses = [Pass.Second], IsWanted = route => route == target.Observed.Route });

    private TestRequest[] Requests =>
        partner is null ? [target] : [.. new[] { target, partner }.OrderBy(static one => one.Observed.Number)];

    private Route Route => target.Observed.Route;

    /// <summary>Blocks. Its results go into the report, even if it throws.</summary>
    public void Execute(RequestJournal journal, SideEffects effects, Action<TimeSpan> wait)
    {
        using IDisposable closed = events.Gate.Close([.. Requests.SelectMany(static one => one.Before.Databases)]);
        SavedState[] current = SavedState.SaveAgain([.. Requests.Select(static one => one.Before)]);

        // A request of another route is sent only with the rows that the target has found.
        TestRequest[] rewound =
        [
            .. Requests.Zip(current, (one, now) =>
                one.Observed.Route == Route ? one with { Before = now.Rewind(one.Before, journal.Since(one.Position)) } : one),
        ];
        AppDomain.CurrentDomain.FirstChanceException += OnThrown;
        try
        {
            effects.GuardWorkers();
            Search(rewound, effects, wait);
            Array.ForEach(current, effects.CheckThoroughly);
        }
        finally
        {
            AppDomain.CurrentDomain.FirstChanceException -= OnThrown;
            Array.ForEach(current, Restore);
            _group.HasEnded = true;
            AddResults();
        }
    }

    private void Search(TestRequest[] requests, SideEffects effects, Action<TimeSpan> wait)
    {
        var observed = new ObserveReport { Requests = [.. Requests.Select(static one => one.Observed)] };
        _search.Add([new ObservedTest(TestRequest.TestName, observed)], areLast: true);
        while (_search.Next(Explain().Any(report.Fails) ? Pass.Second : Pass.Last) is { } run)
        {
            TestRequest request = requests.Single(one => one.Observed.Number == run.Job.Plan.Target);
            var application = new RealApplication(request, run.Job, _group, gaps, effects) { Wait = wait };
            run.Complete(run.Job is ConfirmJob job ? Confirm(job, application) : Screen((ScreenJob)run.Job, application, request));
        }

        CoverageGap[] fatal = [RequestGaps.NotRepeatable, RequestGaps.Unconfirmed, RequestGaps.UnknownRows];
        IEnumerable<CoverageGap> obstacles =
            from log in _search.Logs
            from gap in log.Coverage.Gaps
            where log.Tried.Count == 0 || fatal.Contains(gap)
            orderby gap.Remedy == RequestGaps.UseSimulator
            select gap;
        if (obstacles.FirstOrDefault() is { } obstacle)
        {
            throw new InconclusiveException($"{Route} could not be checked. {obstacle.Reason} {obstacle.Remedy}");
        }
    }

    private static JobResult Confirm(ConfirmJob job, RealApplication application)
    {
        var confirmed = new ConfirmReport(application.Confirm(job)) { Gaps = application.Gaps.All };
        return new JobResult(confirmed) { Finding = job.Judge(confirmed, testFailure: null) };
    }

    private static string AdviceFor(IEnumerable<ObservedCall> calls) =>
        calls.SelectMany(static call => call.Statements).Any(static sql => new SqlReader(sql.Text).Mentions("xmin"))
            ? "It uses the row version xmin, which PostgreSQL changes when a row is restored, so a version that the client sends is "
                + $"outdated in each copy. {CheckInSimulator}"
            : "It depends on state that is not restored, such as a cache, a rate limit, or a row version that the server assigns.";

    private JobResult Screen(ScreenJob job, RealApplication application, TestRequest request)
    {
        var screening = new Screening(job, application);
        screening.Execute();
        ScreenReport screened = screening.Report();
        if (job.Plan.State is null && screened is { Obstacle: null, References: [{ First: var copy }, ..] })
        {
            bool lacksStatements = request.Observed.Calls.Any(TableNames.WritesTable) && !copy.Calls.Any(TableNames.WritesTable);
            bool lacksWrites = lacksStatements || (request.HasChanges && copy.Rows is []);
            if (copy.Status != request.Observed.Status || lacksWrites)
            {
                throw new InconclusiveException(
                    $"With the same rows, a copy of {Route} gets status {copy.Status}{(lacksWrites ? " and writes nothing" : null)}, "
                    + $"unlike the test's request. {AdviceFor(request.Observed.Calls)}");
            }
        }

        return new JobResult(screened);
    }

    private void AddResults()
    {
        report.Findings.AddRange(Explain());
        foreach (TrialLog log in _search.Logs)
        {
            log.Add(_group.HasLateCall ? [LateCalls] : []);
            report.Coverage.Add(log.Coverage);
        }
    }

    private void Restore(SavedState current)
    {
        try
        {
            current.Restore();
        }
        catch (DatabaseException failure)
        {
            report.Obstacle = $"The database still has the rows of a trial, because they could not be restored: {failure.Message}";
        }
        catch (InconclusiveException otherWriter)
        {
            report.Obstacle = otherWriter.Message;
        }
    }

    private void OnThrown(object? sender, FirstChanceExceptionEventArgs thrown) =>
        (events.Listener.Value as RequestActor)?.OnThrown(thrown.Exception);

    private IEnumerable<RequestFinding> Explain() => _search.Explain().Select(static cause => cause.Finding!);
}
