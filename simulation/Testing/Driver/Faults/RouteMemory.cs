using SimGraph.Hosting.Testing.Driver.Results;

namespace SimGraph.Hosting.Testing.Driver.Faults;

/// <summary>What earlier campaigns have shown about a route. It decides only when the route is searched.</summary>
/// <param name="Code">See <see cref="CodeHashes.OfRoutes"/>.</param>
/// <param name="Urgency">Its urgency if that code is unchanged.</param>
internal sealed record RouteMemory(ulong Code, RouteUrgency Urgency);
