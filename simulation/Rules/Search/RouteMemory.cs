namespace SimGraph.Rules.Search;

/// <summary>What earlier campaigns have shown about a route. It decides only when the route is searched.</summary>
/// <param name="Code">The hash of the code that it can reach.</param>
/// <param name="Urgency">Its urgency if that code is unchanged.</param>
internal sealed record RouteMemory(ulong Code, RouteUrgency Urgency);
