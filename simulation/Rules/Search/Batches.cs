using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Rules.Search;

// The set-up of a production suite costs more than the first pass of a request. So the requests of tests that may share a host get their
// first pass in one run, called a batch. A batch only clears trials. Its rows differ from those of a test that runs alone, so a suspect is
// screened again by itself. Overlaps with other routes wait for the second pass, where the test has its own keys and users.
//
// A batch has up to eight HTTP requests of one test class or collection. Its suspect is screened alone just before its confirmation, and
// the other trials of that request are repeated only if it takes another path when it runs alone.

/// <summary>Groups the requests that wait for their first pass.</summary>
internal sealed class Batches
{
    // A run that the time limit stops has no result for any of its requests.
    private const int ItemsPerBatch = 8;

    private readonly List<string> _tests = [];

    // Only requests with equal keys share a batch. So the requests that two batches have not reached are never joined, and the result does
    // not depend on which batch ends first.
    private readonly List<(RequestSearch Search, object Key)> _waiting = [];

    public void Add(IEnumerable<ObservedTest> tests, IEnumerable<RequestSearch> searches, bool areLast)
    {
        _tests.AddRange(tests.Select(static test => test.Name));
        _waiting.AddRange(
            from search in searches
            where search.Target is { Request.Message: not null, Test.IsFile: false }
            select (search, (object)(search.Target.Test.Group, areLast)));
    }

    /// <summary>Returns the batch of a request; null if the request needs a run of its own.</summary>
    public SearchRun? Begin(RequestSearch request)
    {
        RequestSearch[] items = _waiting.GroupBy(static one => one.Key, static one => one.Search)
            .SelectMany(static related => related.Chunk(ItemsPerBatch))
            .FirstOrDefault(batch => batch.Contains(request), []);
        _waiting.RemoveAll(one => items.Contains(one.Search));
        if (items.Length < 2)
        {
            return null;
        }

        var job = new BatchJob([.. items.Select(static item => (item.Target.Test.Name, item.JobOfBatch))]);
        var run = new SearchRun([.. _tests.Intersect(job.Items.Select(static item => item.Test))], job);
        foreach ((int index, RequestSearch item) in items.Index())
        {
            item.Join(run, () => ReportOf(run, index));
        }

        run.Completed += () => RequeueMissed(run, items);
        return run;
    }

    private static ScreenReport? ReportOf(SearchRun batch, int item) => (batch.Result.Report as BatchReport)?.Items[item];

    // A trial may have damaged the host before the batch reached these requests. Each further batch is shorter, so the repetition ends.
    private void RequeueMissed(SearchRun batch, RequestSearch[] items)
    {
        RequestSearch[] missed = [.. items.Where((_, index) => ReportOf(batch, index) is null)];
        if (missed.Length < items.Length)
        {
            _waiting.AddRange(missed.Select(search => (search, (object)missed)));
        }
    }
}
