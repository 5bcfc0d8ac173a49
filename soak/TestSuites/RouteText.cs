using SimGraph.Hosting.Model.Syntax;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Says how far the routes of an application have been checked.</summary>
internal static class RouteText
{
    private const int RoutesMax = 40, GapsMax = 20, ReasonsMax = 5, BriefGapsMax = 2, BriefRoutesMax = 3;

    /// <param name="report">The report.</param>
    /// <param name="detail">Whether routes are counted, listed, or left to the table of the page.</param>
    public static List<string> Lines(SuiteReport report, ReportDetail detail = ReportDetail.Whole)
    {
        (bool isBrief, bool hasTable) = (detail == ReportDetail.Brief, detail == ReportDetail.Page);
        if (report.Search is not { Coverage: var routes } search || AllRoutes(search) is [])
        {
            return [];
        }

        ILookup<RouteState, Route> states = routes.ToLookup(static one => one.State, static one => one.Route);
        int tried = routes.Count(static route => route.Trials > 0);
        Route[] unchanged = [.. routes.Where(static one => one.IsUnchanged).Select(static one => one.Route)];
        string? unselected = search.Unselected is [] ? null : $", {search.Unselected.Count} not selected";
        string? elsewhere = search.OfOtherShards is [] ? null : $", {search.OfOtherShards.Count} in other shards";
        int idle = routes.Count(static route => route is { Trials: 0, State: RouteState.PartlyChecked });
        string? ofThese = hasTable && idle > 0 ? $" ({idle} without a trial)" : null;
        List<string> lines =
        [
            $"Faults at {Quantity.Count(search.Calls, "call")} of {tried} of {Quantity.Count(routes.Count, "route")}: "
                + $"{Quantity.Count(search.Trials, "trial")} in {Quantity.Count(search.Runs, "run")}.",
            $"Routes: {states[RouteState.Checked].Count()} checked, {states[RouteState.PartlyChecked].Count()} partly checked{ofThese}, "
                + $"{states[RouteState.NotReached].Count()} not tried{unselected}{elsewhere}.",
            .. Listed("Unchanged, so their results are reused unless you pass --no-cache", unchanged, isBrief),
            .. isBrief ? [] : Reruns(routes),
            .. detail == ReportDetail.Whole ? Passes(routes) : [],
            .. hasTable ? [] : Gaps(routes, isBrief),
        ];
        if (!isBrief && search.SimultaneousRoutes is [_, ..] copied)
        {
            lines.Insert(0, $"Simultaneous copies of {Quantity.Count(copied.Count, "route")} ran under the race detector.");
        }

        if (states[RouteState.NotReached].Except(report.Refusing).ToArray() is [_, ..] unreached)
        {
            lines.AddRange(hasTable ? [] : Listed($"{NoTest(report)} reaches", unreached, isBrief));
            lines.AddRange(report is { HasGenerated: false, IsFiltered: false } && !hasTable
                ? ["  Add --generate to try them with generated requests."]
                : []);
        }

        bool hasEndpoint = routes.Select(static one => one.Route).Concat(search.Unselected).Concat(search.OfOtherShards)
            .Any(static route => route.HttpMethod is not null);
        if (tried > 0 && !hasEndpoint && report is { HasGenerated: false, IsFiltered: false })
        {
            lines.Add("These tests send no HTTP request. If they belong to a web project, add --generate to check its endpoints.");
        }

        return lines;
    }

    /// <summary>Says why a route is not reached.</summary>
    public static string ReasonOf(Route route, SuiteReport report) => GeneratedSuite.RefusalOf(route, report.RequestNotes)
        ?? $"{NoTest(report)} reaches it.{(report is { HasGenerated: false, IsFiltered: false } ? " Add --generate to try it." : null)}";

    /// <summary>The last line of a search that a limit has ended; otherwise null.</summary>
    public static string? Incomplete(SuiteReport report) => report is { Search: not null, IsInterrupted: false, Remainder: { } remainder }
        ? $"Incomplete: a limit ended the trials before {remainder}." : null;

    public static string Describe(Pass pass) => pass switch
    {
        Pass.None => "no pass",
        Pass.First => "pass 1 of 4, with a concurrent duplicate and a failure at each call",
        Pass.Second => "pass 2 of 4, with all single faults and other routes",
        Pass.Third => "pass 3 of 4, which leaves only variants of known errors",
        _ => "all passes",
    };

    public static string Describe(CoverageGap gap) => $"{gap.Reason} {gap.Remedy}".TrimEnd();

    /// <summary>Describes the first value of <c>--route</c> that matches nothing; null if there is none, or tests have not run.</summary>
    public static string? Unmatched(IEnumerable<string> patterns, SuiteReport report)
    {
        if (report is not { Search: { } search, IsInterrupted: false, Unfinished: [], Skipped: [] })
        {
            return null;
        }

        Route[] routes = AllRoutes(search);
        if (patterns.FirstOrDefault(one => !routes.Any(route => RoutePattern.Matches(one, route))) is not { } pattern)
        {
            return null;
        }

        string nearest = FindingText.List([.. RoutePattern.Nearest(pattern, routes)]);
        string hint = routes is [] ? "the tests have shown no routes" : $"the nearest are {nearest}";
        return TestText.Line($"--route: no route matches {Spelling.Quote(pattern)}; {hint}");
    }

    private static Route[] AllRoutes(RouteTotals search) =>
        [.. search.Coverage.Select(static one => one.Route), .. search.Unselected, .. search.OfOtherShards];

    // A search without a limit finishes all passes, so only an unfinished one lists them. A search that has given up has no
    // pass left either, so only a checked route is said to have finished all.
    private static IEnumerable<string> Passes(IReadOnlyList<RouteCoverage> routes) =>
        from route in routes.All(static one => one.FinishedPass == Pass.Last) ? [] : routes
        where route is { Trials: > 0, HasGivenUp: false, FinishedPass: > Pass.None and < Pass.Last } or { State: RouteState.Checked }
        orderby route.FinishedPass
        group route.Route by route.FinishedPass into alike
        from line in Listed($"Finished {Describe(alike.Key)}", alike)
        select line;

    private static List<string> Reruns(IReadOnlyList<RouteCoverage> routes)
    {
        IGrouping<string, Route>[] reasons =
        [
            .. from route in routes
               where route.RerunReason is not null
               group route.Route by TestText.Line(route.RerunReason!.Text) into alike
               orderby alike.Count() descending
               select alike,
        ];
        if (reasons is [var only] && !routes.Any(static route => route.IsUnchanged))
        {
            // The reader of a first report does not know yet that results are kept.
            return only.Key == RerunReason.NeverTried.Text
                ? ["The cache had no results for these routes yet. Later commands reuse those of unchanged routes."]
                : [$"No route was reused, because {only.Key}."];
        }

        Route[] others = [.. reasons.Skip(ReasonsMax).SelectMany(static alike => alike)];
        return
        [
            .. reasons.Take(ReasonsMax).SelectMany(static alike => Listed($"Not reused, because {alike.Key}", alike)),
            .. Listed("Not reused, because of other changes", others),
        ];
    }

    private static List<string> Gaps(IReadOnlyList<RouteCoverage> routes, bool isBrief)
    {
        IGrouping<CoverageGap, Route>[] gaps =
        [
            .. from route in routes
               where route.IsReached
               from gap in route.Gaps
               orderby gap.Kind descending
               group route.Route by gap with { Kind = default },
        ];
        int shown = isBrief ? BriefGapsMax : GapsMax;
        List<string> lines = [];
        foreach (var alike in gaps.Take(shown).GroupBy(static gap => (Routes: string.Join('\n', Sorted(gap)), gap.Key.Remedy)))
        {
            IEnumerable<string> texts = alike.Select(static gap => gap.Key.Reason).Append(alike.Key.Remedy)
                .SelectMany(static text => TestText.Lines(text, 1));
            string[] heading = Listed("Partly checked", alike.First(), isBrief);
            lines.AddRange(isBrief ? [string.Join(' ', [.. heading, .. texts])] : heading.Concat(texts.Select(static line => $"  {line}")));
        }

        return [.. lines, .. Listed("Partly checked for other reasons", gaps.Skip(shown).SelectMany(static gap => gap), isBrief)];
    }

    private static string NoTest(SuiteReport report) => report switch
    {
        { IsFiltered: true } => "No selected test",
        { HasGenerated: true, Unfinished: [] } => "No request",
        { Unfinished: not [] } => "No test that has run",
        _ => "No test",
    };

    private static string[] Sorted(IEnumerable<Route> routes) =>
        [.. routes.Select(static route => route.ToString()).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Returns one line, or none without routes. The table of the page has every route.</summary>
    private static string[] Listed(string label, IEnumerable<Route> routes, bool isBrief = false)
    {
        string[] names = Sorted(routes);
        string? list = isBrief && names.Length > BriefRoutesMax ? null : TestText.Line($": {FindingText.List(names, RoutesMax)}");
        return names is [] ? [] : [$"{label} ({Quantity.Count(names.Length, "route")}){list}{(isBrief ? "." : null)}"];
    }
}
