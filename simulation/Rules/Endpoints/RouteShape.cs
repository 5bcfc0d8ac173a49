namespace SimGraph.Rules.Endpoints;

// SimGraph.WebRunner compiles the files of this folder too, and passes their values to the guest as JSON.
/// <summary>What the metadata and the types of an endpoint say about its requests.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Pattern">The pattern that names the route, such as <c>/orders/{id:int}</c> or <c>/Cart?handler=Remove</c>.</param>
/// <param name="Template">Its path without constraints and defaults, such as <c>/orders/{id}</c>.</param>
internal sealed record RouteShape(string Method, string Pattern, string Template)
{
    public const string Json = "application/json", JsonPatch = "application/json-patch+json";
    public const string UrlEncoded = "application/x-www-form-urlencoded", Multipart = "multipart/form-data";

    /// <summary>Begins the paths at which SimGraph inserts a row from the model of EF Core. The name of the entity follows.</summary>
    public const string ModelRows = "/_simgraph/rows/";

    /// <summary>The table of such a path; null for a route of the application.</summary>
    public string? Table { get; init; }

    public List<RouteInput> Inputs { get; init; } = [];

    /// <summary>The members that the application binds itself, as with <c>BindAsync</c>. See <see cref="RouteInput.Member"/>.</summary>
    public List<string> CustomBound { get; init; } = [];

    /// <summary>The parts of the query that select its handler, such as <c>handler=Delete</c> or <c>api-version=2.0</c>.</summary>
    public List<string> FixedQuery { get; init; } = [];

    /// <summary>The same as header lines.</summary>
    public List<string> FixedHeaders { get; init; } = [];

    /// <summary>Null unless it declares which types of body it accepts.</summary>
    public string? ContentType { get; init; }

    /// <summary>A version that follows the type of a JSON body, such as <c>; v=2.0</c>.</summary>
    public string? ContentTypeSuffix { get; set; }

    /// <summary>Whether its handler lies wholly in a package, as the pages of Identity UI do.</summary>
    public bool IsInPackage { get; init; }

    public bool NeedsLogin { get; init; }

    /// <summary>The roles and claims that its policies require, as values for <see cref="GrantHeaders.Claims"/>.</summary>
    public List<string> Claims { get; init; } = [];

    public static bool IsForm(string? contentType) => contentType is UrlEncoded or Multipart;

    public bool HasInPath(string name) => Template.Contains($"{{{name}}}", StringComparison.OrdinalIgnoreCase);
}
