using SimGraph.Rules.Endpoints;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Generation;

/// <summary>A route, and what the search has found for it so far.</summary>
/// <param name="shape">Its inputs.</param>
/// <param name="number">Its position among all routes.</param>
/// <param name="name">A unique name for its file, such as <c>post-orders</c>.</param>
internal sealed class SearchedRoute(RouteShape shape, int number, string name)
{
    public RouteShape Shape => shape;

    public int Number => number;

    public string Name => name;

    public Route Route { get; } = Route.OfHttp(shape.Method, shape.Pattern);

    /// <summary>The input whose values are the header lines of a login.</summary>
    public RouteInput Login { get; } = new() { Name = string.Empty, Place = InputPlace.Header };

    /// <summary>Like <see cref="Login"/>, for <see cref="GrantHeaders.Claims"/>.</summary>
    public RouteInput Grant { get; } = new() { Name = string.Empty, Place = InputPlace.Header };

    public IEnumerable<RouteInput> Inputs => shape.Inputs.SelectMany(static input => input.WithDescendants());

    public bool Writes => MayWrite(Route);

    /// <summary>Its path up to the first parameter.</summary>
    public string FixedPath => shape.Template.Split("/{")[0];

    /// <summary>Whether it may register a user, or log one in.</summary>
    public bool IsEntrance { get; } = IsEntranceOf(shape);

    /// <summary>The requests that have reached it. Each executes a statement that the earlier ones do not.</summary>
    public List<Attempt> Successes { get; } = [];

    /// <summary>The request that has come furthest without reaching it.</summary>
    public Attempt? Best { get; set; }

    /// <summary>Whether any of its requests has had a login.</summary>
    public bool HasTriedLogin { get; set; }

    /// <summary>The first request that has got status 500.</summary>
    public Attempt? Crash { get; set; }

    public static bool IsEntranceOf(RouteShape shape) => shape is { NeedsLogin: false, Table: null } && shape.Inputs
        .SelectMany(static input => input.WithDescendants()).Any(static input => InputNames.Has(input.Name.Split('.')[^1], "^password"));

    public static bool MayWrite(Route route) => route.HttpMethod is not ("GET" or "HEAD" or "OPTIONS");
}
