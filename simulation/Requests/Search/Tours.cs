using SimGraph.Hosting.Requests.Search.Jobs;
using SimGraph.Hosting.Requests.Search.Targets;

namespace SimGraph.Hosting.Requests.Search;

// The set-up of a production suite costs more than the first pass of a request. So the requests of tests that may share a host get their
// first pass in one run, called a tour. A tour only clears trials. Its rows differ from those of a test that runs alone, so a suspect is
// screened again by itself. Overlaps with other routes wait for the second pass, where the test has its own keys and users.

/// <summary>Groups the requests that wait for their first pass.</summary>
internal sealed class Tours
{
    // A run that the time limit stops has no result for any of its requests.
    private const int StopsPerTour = 8;

    private readonly List<string> _tests = [];

    // Only requests with equal keys share a tour. So the missed stops of two tours do not mix, whichever of them ends first.
    private readonly List<(RequestSearch Search, object Key)> _waiting = [];

    public void Add(IEnumerable<ObservedTest> tests, IEnumerable<RequestSearch> searches, bool areLast)
    {
        _tests.AddRange(tests.Select(static test => test.Name));
        _waiting.AddRange(
            from search in searches
            where search.Target is { Request.Message: not null, Test.IsFile: false }
            select (search, (object)(search.Target.Test.Group, areLast)));
    }

    /// <summary>Returns the tour of a request; null if the request needs a run of its own.</summary>
    public SearchRun? Begin(RequestSearch request)
    {
        RequestSearch[] stops = _waiting.GroupBy(static one => one.Key, static one => one.Search)
            .SelectMany(static related => related.Chunk(StopsPerTour))
            .FirstOrDefault(tour => tour.Contains(request), []);
        _waiting.RemoveAll(one => stops.Contains(one.Search));
        if (stops.Length < 2)
        {
            return null;
        }

        var job = new TourJob([.. stops.Select(static stop => (stop.Target.Test.Name, stop.JobOfTour))]);
        var run = new SearchRun([.. _tests.Intersect(job.Stops.Select(static stop => stop.Test))], job);
        foreach ((int index, RequestSearch stop) in stops.Index())
        {
            stop.Join(run, () => ReportOf(run, index));
        }

        run.Completed += () => RequeueMissed(run, stops);
        return run;
    }

    private static ScreenReport? ReportOf(SearchRun tour, int stop) => (tour.Result.Report as TourReport)?.Stops[stop];

    // A trial may have damaged the host. The next tour is shorter, so this ends.
    private void RequeueMissed(SearchRun tour, RequestSearch[] stops)
    {
        RequestSearch[] missed = [.. stops.Where((_, index) => ReportOf(tour, index) is null)];
        if (missed.Length < stops.Length)
        {
            _waiting.AddRange(missed.Select(search => (search, (object)missed)));
        }
    }
}
