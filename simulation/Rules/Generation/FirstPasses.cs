using SimGraph.Rules.HttpFiles;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Rules.Generation;

// Starting an application costs more than the first pass of trials on a route. So the host that searches for requests also executes that
// pass, and what the search has observed of a file replaces the file's first run. As in any batch, a trial here can only pass or become a
// suspect.
//
// Confirming a suspected error needs a new host, so the search must pause. Its next run sends the same requests again, and skips the first
// passes that are done. That is expensive, and no route should wait for the confirmations of others. So the search pauses only twice: for
// the first error, and before it gives the hard routes more attempts.
//
// A generated file runs alone only to supply the second request of an overlap, to confirm a status 500, and at the very end, to show the
// work that it leaves behind.
/// <summary>Observes the files that a <see cref="RouteSearch"/> finds, and gives them their first pass.</summary>
/// <param name="runner">Sends the requests of the search.</param>
/// <param name="options">Its <see cref="TrialSearchOptions.IsWanted"/> selects the routes that the search must reach.</param>
/// <param name="screen">Sends a request, and executes a job on its copies. Returns null if the request cannot be copied.</param>
internal sealed class FirstPasses(SequenceRunner runner, TrialSearchOptions options, Func<HttpMessage, ScreenJob, Screening?> screen)
{
    private readonly RequestTargets _targets = new();
    private readonly List<RequestTarget> _chosen = [];
    private readonly List<(RequestSearch Search, RequestStep Step)> _waiting = [];
    private readonly List<ObservedTest> _tests = [];
    private readonly List<(string Test, int Number, ScreenReport Report)> _reports = [];
    private bool _suspectsError;

    /// <summary>The names of the tests whose first pass has begun, in this run of the search or in an earlier one.</summary>
    public List<string> Screened { get; init; } = [];

    /// <summary>The latest pause that the search has made, in this run or in an earlier one.</summary>
    public SearchPauses Pauses { get; set; }

    /// <summary>Whether the search may pause by choice.</summary>
    public Func<bool> MayPause { get; init; } = static () => true;

    /// <summary>False if the search only reaches the routes.</summary>
    public bool RunsTrials { get; init; } = true;

    public Func<Route, bool> IsWanted => options.IsWanted;

    /// <summary>The start of the host, if it inserts rows. It counts as a request of every file.</summary>
    public IReadOnlyList<ObservedRequest> HostStart { get; init; } = [];

    /// <summary>Whether a trial may have left the host unfit for further requests, or has not ended.</summary>
    public bool IsHostDamaged { get; private set; }

    /// <summary>The files that have been added, each with the reports of its first pass.</summary>
    public IEnumerable<ObservedTest> Tests => _tests.Select(test => test with
    {
        FirstPasses = [.. from one in _reports where one.Test == test.Name select (one.Number, one.Report)],
    });

    /// <summary>Returns what the search has seen of a file.</summary>
    /// <param name="file">The file.</param>
    /// <param name="step">Its last step.</param>
    public ObservedTest Observe(GeneratedFile file, RequestStep step)
    {
        Exchange[] sent = runner.ExchangesOf(step);
        IEnumerable<ObservedRequest> requests =
            from one in sent.Index() where one.Item.Observed is not null select one.Item.Observed! with { Number = one.Index };
        var report = new ObserveReport { Requests = [.. HostStart.Concat(requests).Select(one => one with { Test = file.TestName })] };
        return new ObservedTest(file.TestName, report)
        {
            Class = GeneratedFile.TestClass,
            IsFile = true,
            Subject = file.Route,
            ChangedColumns = Array.ConvertAll(sent, static one => one.ChangedColumns),
        };
    }

    /// <summary>Takes a file that reaches its route. Its requests wait for <see cref="Run"/>.</summary>
    /// <param name="file">The file.</param>
    /// <param name="step">Its last step.</param>
    /// <param name="loginTables">See <see cref="ObservedTest.LoginTables"/>.</param>
    public void Add(GeneratedFile file, RequestStep step, IReadOnlyList<string> loginTables)
    {
        ObservedTest test = Observe(file, step) with { LoginTables = loginTables };
        _tests.Add(test);
        _targets.Add(test);
        RequestTarget[] added = [.. _targets.Distinct(_chosen.Contains).Where(one => one.Test.Name == test.Name && !one.IsPreparation)];
        _chosen.AddRange(added);
        if (RunsTrials && IsWanted(file.Route) && !Screened.Contains(test.Name))
        {
            _waiting.AddRange(added.Select(target => (new RequestSearch(target, _targets, options), step)));
        }
    }

    /// <summary>Executes the first pass of the waiting requests, the likeliest first.</summary>
    /// <param name="lastRank">Less likely requests keep waiting.</param>
    public void Run(RequestRank lastRank)
    {
        foreach ((RequestSearch search, RequestStep step) in _waiting.Where(one => one.Search.Rank <= lastRank)
            .OrderBy(static one => one.Search.Rank).ToArray().TakeWhile(_ => runner.MayContinue()))
        {
            _waiting.Remove((search, step));
            Screen(search, step);
            if (_suspectsError)
            {
                Pause(SearchPauses.FirstError);
            }

            if (IsHostDamaged)
            {
                runner.Pause();
            }
        }
    }

    /// <summary>Asks for a new host if this one has had trials, because they may have changed its memory.</summary>
    public void LeaveUsedHost()
    {
        if (_reports is not [])
        {
            Pause(SearchPauses.Breadth);
        }
    }

    private void Pause(SearchPauses moment)
    {
        if (Pauses < moment && MayPause() && runner.MayContinue())
        {
            Pauses = moment;
            runner.Pause();
        }
    }

    private void Screen(RequestSearch search, RequestStep step)
    {
        (ScreenJob job, string test) = (search.JobOfBatch, search.Target.Test.Name);
        Screened.Add(test);
        if (runner.SendUpTo(step, job.Plan.Target, unsentCount: 1 + job.Plan.Partners.Count) is not [var request, .. var rivals])
        {
            return;
        }

        // The competing request now has other keys and tokens than when it was observed.
        RequestMessage[] partners = [.. job.Plan.Partners.Zip(rivals, static (observed, current) => current.InPlaceOf(observed))];

        // A trial may end the run before the call returns.
        IsHostDamaged = true;
        Screening? screening = screen(request, job with { Plan = job.Plan with { Partners = partners } });
        IsHostDamaged = screening is { IsDamaged: true };
        if (screening is not null)
        {
            _reports.Add((test, job.Plan.Target, screening.Report()));
            _suspectsError |= screening.SuspectsError;
        }
    }
}
