using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Search;

/// <summary>Derives the urgency of routes from earlier campaigns. A route stays urgent until a search of it is complete.</summary>
internal sealed class RouteHistory(Dictionary<Route, RouteMemory> routes)
{
    private readonly bool _isFirst = routes.Count == 0;

    public IReadOnlyDictionary<Route, RouteMemory> Routes => routes;

    /// <summary>Whether one of the current routes is <see cref="RouteUrgency.Raced"/>.</summary>
    public bool HasRaced { get; private set; }

    public RouteUrgency UrgencyOf(Route route) => routes.GetValueOrDefault(route)?.Urgency ?? RouteUrgency.Usual;

    /// <summary>Notes the current code of a route.</summary>
    public void Compare(Route route, ulong code)
    {
        RouteUrgency urgency = UrgencyOf(route);
        if (urgency == RouteUrgency.Usual && !_isFirst && routes.GetValueOrDefault(route)?.Code != code)
        {
            urgency = RouteUrgency.Changed;
        }

        HasRaced |= urgency == RouteUrgency.Raced;
        routes[route] = new RouteMemory(code, urgency);
    }

    public void Set(Route route, RouteUrgency urgency)
    {
        if (routes.TryGetValue(route, out RouteMemory? known))
        {
            routes[route] = known with { Urgency = urgency };
        }
    }
}
