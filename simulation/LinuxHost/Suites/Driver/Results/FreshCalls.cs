using System.Collections.Concurrent;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;

namespace SimGraph.Hosting.Suites.Driver.Results;

// Every command runs each test once without faults, unless it reuses a search. If a request then makes other calls than when its results
// were stored, something has changed, even if no known input has. Values are left out, because keys and times depend on the tests that
// have shared that run.
/// <summary>The calls that the requests of each test have made during this command. Thread-safe.</summary>
internal sealed class FreshCalls
{
    private readonly ConcurrentDictionary<(string Test, Route Route), string> _hashes = [];

    /// <summary>Notes the first undisturbed run that a test passes, and ignores all other runs.</summary>
    public void Observe(TestRun run, TestRunResult result)
    {
        if (run is not { Seed: TestRun.QuietSeed, NeedsRecording: false, IsParallel: false }
            || result.Report is not ObserveReport report)
        {
            return;
        }

        // The start of a host belongs to whichever test happens to be the first, so it does not count for the requests after it.
        IEnumerable<ObservedRequest> passed = report.Requests.Where(one => result.HasPassed || one.Test != result.Test)
            .Concat(result.Http?.Generated?.Observed.SelectMany(static file => file.Report.Requests) ?? []);
        foreach (ObservedRequest[] requests in passed.GroupBy(static one => (one.Test, one.IsStart), static (_, same) => same.ToArray()))
        {
            string[] hashes = Array.ConvertAll(requests, HashOf);
            foreach (Route route in requests.Select(static one => one.Route).Distinct())
            {
                // The earlier requests of the test prepare its data.
                int count = Array.FindLastIndex(requests, one => one.Route == route) + 1;
                _hashes.TryAdd((requests[0].Test, route), ContentCache.KeyOf([], hashes.Take(count)));
            }
        }
    }

    /// <summary>Hashes the calls of the request that a run tries, and those of its partners.</summary>
    public string Of(TestRun run)
    {
        IEnumerable<(string, Route)> partners =
            from partner in run.Target!.Partners
            where partner.Origin is not null
            select (partner.Origin!.Tests[^1], partner.Route);
        IEnumerable<(string, Route)> targets = run.Job is BatchJob batch
            ? batch.Items.Select(static item => (item.Test, item.Job.Plan.Route))
            : [(run.Tests[^1].Name, run.Target.Route)];
        return string.Join(' ', targets.Concat(partners).Select(_hashes.GetValueOrDefault));
    }

    private static string HashOf(ObservedRequest request) => ContentCache.KeyOf(
        [],
        request.Calls.SelectMany(static call => call.Statements, static (_, sql) => sql.Text).Prepend($"{request.Route} {request.Status}"));
}
