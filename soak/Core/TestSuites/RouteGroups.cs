using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Soak.TestSuites;

/// <summary>Shortens a list of routes by joining those below one path, or of one class, as in <c>/api/orders* (12)</c>.</summary>
internal static class RouteGroups
{
    /// <summary>Returns the finest groups that fit into a list of the given length, or else the coarsest ones.</summary>
    public static (string Name, int Routes)[] Of(IEnumerable<Route> routes, int length)
    {
        Route[] all = [.. routes.Distinct()];
        (string Name, int Routes)[] groups = Join(all, static route => route.ToString());
        int deepest = all.Select(static route => SegmentsOf(route).Length).Append(1).Max();
        for (int depth = deepest; depth > 0 && groups.Length > length; depth--)
        {
            (string Name, int Routes)[] coarser = Join(all, route => PrefixOf(route, depth));

            // A prefix that nearly all routes share, such as /api, says nothing.
            if (coarser.Count(static group => group.Routes > 1) == 1 && coarser.Max(static group => group.Routes) > length)
            {
                break;
            }

            groups = coarser;
        }

        return groups;
    }

    private static (string Name, int Routes)[] Join(Route[] routes, Func<Route, string> prefixOf) =>
    [
        .. from alike in routes.GroupBy(prefixOf).OrderBy(static alike => alike.Key, StringComparer.Ordinal)
           let count = alike.Count()
           select (count == 1 ? alike.First().ToString() : $"{alike.Key}* ({count})", count),
    ];

    private static string[] SegmentsOf(Route route) => route.Pattern?.Split('/', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private static string PrefixOf(Route route, int depth) => route switch
    {
        { Pattern: not null } => $"/{string.Join('/', SegmentsOf(route).Take(depth))}",
        { Class: not null } => $"{route.Class}.",
        _ => route.ToString(),
    };
}
