namespace SimGraph.Hosting.Requests.Endpoints;

// SimGraph.WebRunner compiles the files of this folder too, and passes their values to the guest as JSON.
/// <summary>What the metadata and the types of an endpoint say about its requests.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Pattern">The pattern that names the route, such as <c>/orders/{id:int}</c>.</param>
/// <param name="Template">The same without constraints and defaults, such as <c>/orders/{id}</c>.</param>
internal sealed record RouteShape(string Method, string Pattern, string Template)
{
    public List<RouteInput> Inputs { get; init; } = [];

    public bool NeedsLogin { get; init; }

    /// <summary>The roles and claims that its policies require, as values for <see cref="GrantHeaders.Claims"/>.</summary>
    public List<string> Claims { get; init; } = [];
}
