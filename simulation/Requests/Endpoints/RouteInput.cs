namespace SimGraph.Hosting.Requests.Endpoints;

/// <summary>A parameter of a route, or a member of its body. Two inputs are equal only if they are the same object.</summary>
internal sealed class RouteInput
{
    public required string Name { get; init; }

    public InputPlace Place { get; init; }

    public InputKind Kind { get; set; }

    /// <summary>Whether its type allows leaving it out.</summary>
    public bool IsOptional { get; set; }

    /// <summary>Whether a usual request leaves it out, as it does a filter, or a related entity.</summary>
    public bool IsUnusual { get; set; }

    /// <summary>The smallest number, or the shortest length of a text.</summary>
    public double? Min { get; set; }

    public double? Max { get; set; }

    /// <summary>A regular expression that a text must match.</summary>
    public string? Pattern { get; set; }

    /// <summary>Values that its type, its attributes or the application's constants suggest, as JSON.</summary>
    public List<string> Examples { get; init; } = [];

    public List<RouteInput> Children { get; init; } = [];

    public IEnumerable<RouteInput> WithDescendants() => Children.SelectMany(static child => child.WithDescendants()).Prepend(this);
}
