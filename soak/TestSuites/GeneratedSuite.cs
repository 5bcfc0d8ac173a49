using SimGraph.Hosting.Suites.Driver.Applications;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Generation;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Simulation.Trace.Messages;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>The generated requests of one web project: saves their files, and says what they reach.</summary>
internal sealed class GeneratedSuite
{
    private const int RoutesShown = 20, PackageRoutesShown = 3;

    private readonly HttpReport _search;
    private readonly Route[] _routes;
    private readonly GeneratedFile[] _files;
    private readonly Dictionary<string, string> _paths = [];
    private readonly string _project;
    private readonly string _place;

    /// <param name="search">The result of the search.</param>
    /// <param name="covered">The routes that tests have reached.</param>
    /// <param name="project">The folder of the project.</param>
    /// <param name="folder">The folder for the files. If it cannot be written, the requests still run.</param>
    public GeneratedSuite(HttpReport search, IReadOnlyList<Route> covered, string project, string folder)
    {
        (_search, _project, _place) = (search, project, folder);
        _routes = [.. search.Generated!.Routes.Except(covered)];
        _files = [.. search.Generated.Files.Where(file => _routes.Contains(file.Route))];
        try
        {
            _paths = new RequestFolder(folder).Write(_files);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            _place = $"not saved: {exception.Message}";
        }
    }

    public string Heading =>
        $"{Reason}: {Wanted.Except(Unreached).Count()} of {Quantity.Count(Wanted.Length, "route")} reached ({_place}).";

    /// <summary>Whether the search has had to reach a route.</summary>
    public Predicate<Route> IsWanted { get; init; } = static _ => true;

    /// <summary>Whether the project has compiled tests, or files of the user.</summary>
    public bool FollowsTests { get; init; }

    private string Reason =>
        FollowsTests ? "Requests are generated beyond the tests" : "No tests were found, so requests are generated";

    private Route[] Wanted => Array.FindAll(_routes, IsWanted);

    private Route[] Unreached => [.. _routes.Except(_search.Generated!.Reached)];

    /// <summary>Whether one of its notes belongs to the list of routes that are not reached.</summary>
    public static bool IsRefusal(string note) => note.StartsWith("not reached: ", StringComparison.Ordinal);

    /// <summary>Returns what that list says about a route; null if it omits the route.</summary>
    public static string? RefusalOf(Route route, IEnumerable<string> notes) =>
        notes.FirstOrDefault(note => note.StartsWith($"not reached: {route}. ", StringComparison.Ordinal))?.Split($"{route}. ", 2)[1];

    public SuiteReport AddTo(SuiteReport report, Predicate<Route> isSelected) => report with
    {
        HasGenerated = true,
        Refusing = Unreached,
        PoorReach = ShortcomingOf(report, isSelected) is { } reason ? [SafeText.Of(reason)] : [],
        RequestNotes =
        [
            Heading, .. DescribeWriters(), .. DescribeUnreached(Array.FindAll(Unreached, isSelected)), .. DescribeReplaced(),
            .. _search.Problems, .. report.RequestNotes,
        ],
        Findings =
        [
            .. from finding in report.Findings
            where finding.Result.Verdict != TestVerdict.ServerError || finding.Routes.Intersect(_routes).Any(isSelected.Invoke)
            select finding with { RequestFile = PathOf(finding.Run.Tests[^1]) },
        ],
        Search = report.Search is { } totals
            ? totals with
            {
                Coverage = [.. totals.Coverage.Select(WithoutRefused).Select(WithMissingInputs).Select(WithCut).Select(WithRemedies)],
            }
            : null,
    };

    // A route that the tests have covered counts as reached, because the verdict rests on their trials too.
    private WriterReach ReachOf(Predicate<Route> isSelected)
    {
        GeneratedRequests found = _search.Generated!;
        return new WriterReach(found with { Reached = [.. found.Routes.Except(Unreached)] }, found.Routes.Where(isSelected.Invoke));
    }

    private string? ShortcomingOf(SuiteReport report, Predicate<Route> isSelected)
    {
        // A shard may get only routes that are not reached. So the reach is judged for all shards together, and the trials for each.
        IReadOnlyList<Route> ofOtherShards = report.Search?.OfOtherShards ?? [];
        Route[] uncounted = ofOtherShards is [] ? [] : [.. ofOtherShards, .. Unreached];
        return ReachOf(isSelected).Shortcoming
            ?? ReachOf(route => isSelected(route) && !uncounted.Contains(route)).ShortcomingOfTrials(HasHadFirstPass);

        // A route without calls has no trials, and compiled tests have tried the routes that get no generated requests.
        bool HasHadFirstPass(Route route)
        {
            RouteCoverage? own = report.Search?.Coverage.FirstOrDefault(one => one.Route == route && one.FinishedPass >= Pass.First);
            return !_routes.Contains(route) || own is { Trials: > 0 } || own?.Gaps.Contains(RequestGaps.NoCalls) == true;
        }
    }

    private string[] DescribeWriters() => new WriterReach(_search.Generated!, Wanted) is { Total: > 0 } writers
        ? [$"Routes that write{(writers.OmitsPackages ? ", outside packages" : null)}: {writers.Reached} of {writers.Total} reached."]
        : [];

    private RouteCoverage WithoutRefused(RouteCoverage route) => Unreached.Contains(route.Route) ? route.AsUnreached() : route;

    private RouteCoverage WithRemedies(RouteCoverage route) =>
        FollowsTests ? route : route with { Gaps = [.. route.Gaps.Select(CheckLimits.WithoutTests)] };

    // A search that has not ended might have reached any route, or further branches of one that writes.
    private RouteCoverage WithCut(RouteCoverage route) =>
        _search.Generated!.IsCutShort && (!route.IsReached || SearchedRoute.MayWrite(route.Route))
            ? route with { Gaps = [.. route.Gaps.Union([RequestGaps.Unfinished])] }
            : route;

    private RouteCoverage WithMissingInputs(RouteCoverage route)
    {
        string[] names = [.. from input in _search.Generated!.MissingInputs where input.Route == route.Route select input.Name];
        return names is [] || !route.IsReached ? route : route with { Gaps = [RequestGaps.MissingInputs(names), .. route.Gaps] };
    }

    private string[] DescribeReplaced() => _search.Replaced is [] ? [] : [$"Replaced: {string.Join("; ", _search.Replaced)}"];

    private string? PathOf(TestMethod test) => HttpSuite.IsGenerated(test) ? _paths.GetValueOrDefault(test.Method) : InProject(test.Method);

    private string InProject(string path) => Path.GetRelativePath(".", Path.Join(_project, path));

    private IEnumerable<string> DescribeUnreached(Route[] unreached)
    {
        if (_search.Generated!.IsCutShort)
        {
            yield return "The search for requests has ended early, because of a limit or Ctrl-C.";
        }

        Route[] routes = [.. unreached.OrderBy(route => (_search.Generated.InPackages.Contains(route), !SearchedRoute.MayWrite(route)))];
        int own = routes.Except(_search.Generated.InPackages).Count();
        Route[] shown = [.. routes.Take(Math.Min(RoutesShown, own + PackageRoutesShown))];
        foreach (Route route in shown)
        {
            GeneratedFile? best = _search.Generated!.BestAttemptAt(route);
            yield return best is null
                ? $"not reached: {route}. No request for it has been {(_search.Generated.IsCutShort ? "sent in time" : "answered")}."
                : $"not reached: {route}. The best request {best.Refusal}.    {_paths.GetValueOrDefault(best.Name)}";
        }

        if (routes.Length > shown.Length)
        {
            yield return $"not reached: {routes.Length - shown.Length} more. The first line of each file has its refusal.";
        }

        if (_files.Any(file => !file.IsTest && routes.Contains(file.Route)))
        {
            yield return $"  Correct such a file and move it to {InProject("requests")}, and the routes after it are tried too.";
        }

        bool failsOnServer = _files.Any(file => Statuses.IsServerError(file.RefusalStatus) && shown.Contains(file.Route));
        if (failsOnServer && WebProject.DescribeMissing(_search.MissingSettings) is { } advice)
        {
            yield return $"  {advice}";
        }
    }
}
