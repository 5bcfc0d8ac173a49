namespace SimGraph.Hosting.Contracts;

/// <summary>The HTTP method and the pattern of an endpoint.</summary>
internal sealed record WebRoute(string Method, string Pattern);

/// <summary>A route with the classes that serve it. Enumerating those uses reflection.</summary>
internal sealed record WebHandler(WebRoute Route, IEnumerable<Type?> Classes);
