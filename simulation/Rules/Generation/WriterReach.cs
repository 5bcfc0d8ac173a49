using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Generation;

// Queries are easy to reach, and nearly all errors are in routes that write. A run that has reached every page of an application, but
// none of its forms, has therefore shown nothing. Nor has one that reaches the forms, and has no time left to try them.
/// <summary>Counts how many of some routes that write were reached and tried, and says if that is too few for a verdict.</summary>
internal sealed class WriterReach
{
    private readonly GeneratedRequests _search;
    private readonly Route[] _counted;
    private readonly Route[] _unreached;

    /// <param name="search">The result of the search.</param>
    /// <param name="routes">The routes of interest. Those of packages count only if the application's own have none that writes.</param>
    public WriterReach(GeneratedRequests search, IEnumerable<Route> routes)
    {
        Route[] writers = [.. routes.Where(SearchedRoute.MayWrite)];
        Route[] counted = writers.Except(search.InPackages).ToArray() is [_, ..] own ? own : writers;
        (_search, _counted, _unreached) = (search, counted, [.. counted.Except(search.Reached)]);
        (Total, OmitsPackages) = (counted.Length, counted.Length < writers.Length);
    }

    public int Total { get; }

    public int Reached => Total - _unreached.Length;

    public bool OmitsPackages { get; }

    /// <summary>Why a run without errors is inconclusive; null if at least half of the routes are reached.</summary>
    public string? Shortcoming => 2 * Reached >= Total
        ? null
        : $"generated requests have reached only {Reached} of the routes that write, out of {Total}. {DescribeCause()}";

    /// <summary>Like <see cref="Shortcoming"/>, but a route that is reached counts only after its first pass.</summary>
    public string? ShortcomingOfTrials(Func<Route, bool> hasHadFirstPass)
    {
        int tried = _counted.Except(_unreached).Count(hasHadFirstPass);
        return 2 * tried >= Total ? null : $"only {tried} of the routes that write have had their first pass, out of {Total}. "
            + "If a limit has ended the trials, allow more with --time or --cpu-time";
    }

    private string DescribeCause()
    {
        if (_search.IsCutShort)
        {
            return "The time limit has ended the search for requests. Allow more with --time or --cpu-time";
        }

        IGrouping<string, Route> commonest = _unreached
            .GroupBy(route => _search.BestAttemptAt(route)?.Cause ?? "no request gets a response").MaxBy(static same => same.Count())!;
        return $"The commonest cause, in {commonest.Count()} of them, such as {commonest.First()}: {commonest.Key}";
    }
}
