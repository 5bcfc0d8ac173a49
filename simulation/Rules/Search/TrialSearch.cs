using SimGraph.Rules.Coverage;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

// This is the algorithm of `simgraph test --faults`, and the method Next shows it. The search executes nothing: its caller reports each
// test that has run, asks for runs, and completes each with its result. Several runs may be under way, but only one for each request.
// A screening tries many faults in one run, and yields suspects. A confirmation repeats one suspect in a run of its own. Both reach the
// application through IApplication.
//
// In a large application, no time limit suffices for all trials. So the search goes over all requests in passes, and the first pass has
// the trials that find most defects. PlannedTrial assigns the passes, and RunOrder decides what runs next.
//
// If a trial has ended a background worker, the remaining trials of its screening get a new run. Screening may also find a further state
// of the data, such as the last item in stock, which gets a new run too.

/// <summary>Finds the defects of the requests that tests send. Not thread-safe.</summary>
internal sealed class TrialSearch(TrialSearchOptions options)
{
    private readonly RunOrder _order = new(options);
    private readonly Batches _batches = new();
    private IReadOnlyList<RequestCause> _causes = [];
    private int _explainedRuns;

    /// <summary>The requests of the tests so far.</summary>
    public RequestTargets Targets { get; } = new();

    /// <summary>The searches of all shards.</summary>
    public IReadOnlyList<RequestSearch> Requests => _order.All;

    /// <summary>The logs of this shard.</summary>
    public IEnumerable<TrialLog> Logs => Requests.Select(static search => search.Log).Where(log => options.Owns(log.Route));

    public IEnumerable<SearchRun> Confirmed => Requests.SelectMany(static search => search.Log.Confirmed);

    /// <summary>Takes tests that have run without faults. Until the last ones, only the first pass runs.</summary>
    public void Add(ObservedTest[] tests, bool areLast)
    {
        // Each distinct successful request of the new tests gets a search.
        Array.ForEach(tests, Targets.Add);
        HashSet<RequestTarget> chosen = new(_order.All.Select(static search => search.Target), ReferenceEqualityComparer.Instance);
        RequestSearch[] added =
        [
            .. from target in Targets.Distinct(chosen.Contains)
               where !chosen.Contains(target) && options.IsWanted(target.Request.Route)
               where areLast || !target.IsPreparation
               select new RequestSearch(target, Targets, options),
        ];
        RequestSearch[] own = _order.Admit(added, areLast);
        Array.ForEach(own, static search => search.TakeFirstPass(search.Target.FirstPass));
        _batches.Add(tests, own, areLast);
    }

    /// <summary>See <see cref="RunOrder.Turns"/>.</summary>
    public IEnumerable<TurnKind> Turns(TimeSpan leadOfTrials, bool hasRaced) => _order.Turns(leadOfTrials, hasRaced);

    /// <summary>Returns the next run; null if there is none, or none until a run or a test has ended.</summary>
    /// <param name="lastPass">Later passes wait.</param>
    public SearchRun? Next(Pass lastPass = Pass.Last)
    {
        // The confirmed trials are joined into one finding for each cause.
        Explain();

        foreach (Pass pass in _order.SeparatePasses.Append(Pass.Last).Where(pass => pass <= lastPass))
        {
            foreach (RequestSearch request in _order.ReadyIn(pass))
            {
                // Screening tries many trials in one run, and yields suspects. Each is confirmed alone before the next screening.
                if ((request.Confirm(pass) ?? Screen(request, pass)) is { } run)
                {
                    return run;
                }
            }
        }

        return null;
    }

    /// <summary>Returns the findings so far.</summary>
    public IReadOnlyList<RequestCause> Explain()
    {
        SearchRun[] confirmed = [.. Confirmed];
        if (confirmed.Length > _explainedRuns)
        {
            (_explainedRuns, _causes) = (confirmed.Length, [.. RequestCauses.Explain(Logs, confirmed)]);
            SearchPartnersOfFindings();
        }

        return _causes;
    }

    private SearchRun? Screen(RequestSearch request, Pass pass)
    {
        if (pass == Pass.First)
        {
            return _batches.Begin(request) ?? request.Screen(pass, SharedWork.None);
        }

        return _order.SharedWorkFor(request) is { } shared ? request.Screen(pass, shared) : null;
    }

    // A defect of the partner alone would explain that of a pair, so the partner is searched even if another shard reports it.
    private void SearchPartnersOfFindings()
    {
        foreach (SearchRun run in Logs.SelectMany(static log => log.Confirmed))
        {
            if (run.Job is ConfirmJob { Trial: { Kind: OverlapTrial, EndsWithRead: false }, Partner: { } partner })
            {
                _order.Add(partner.Route);
            }
        }
    }
}
