namespace SimGraph.Rules.Endpoints;

/// <summary>A parameter of a route, or a member of its body. Two inputs are equal only if they are the same object.</summary>
internal sealed class RouteInput
{
    /// <summary>Stands for the first item of a collection in a <see cref="Member"/>.</summary>
    public const string FirstItem = "[0]";

    public required string Name { get; init; }

    /// <summary>Its key in the request. In a form or a query, that includes the objects around it, as in <c>Lines[0].Count</c>.</summary>
    public string Field { get => field ?? Name; set; }

    /// <summary>Where the handler receives it, such as <c>order.Lines.[0].Count</c>; null if no argument has it.</summary>
    public string? Member { get; init; }

    /// <summary>Its name in the application's code.</summary>
    public string DeclaredName => Member?.Split('.')[^1] ?? Name;

    /// <summary>The <see cref="DeclaredName"/> of the sibling whose value it must repeat, as with <c>[Compare]</c>.</summary>
    public string? Confirms { get; set; }

    /// <summary>For a member of a derived type: the value that its first sibling, the discriminator, has for that type.</summary>
    public string? Subtype { get; set; }

    /// <summary>The table to which it refers, if it is a foreign key of the model.</summary>
    public string? References { get; set; }

    /// <summary>Whether no metadata has it, and the handler has looked it up by its name. Its type is then unknown.</summary>
    public bool IsDiscovered { get; init; }

    /// <summary>Whether it identifies the object around it, as <c>MovieId</c> does in a <c>Movie</c>.</summary>
    public bool IsKeyOfParent { get; init; }

    /// <summary>Whether it has members that its <see cref="Children"/> do not describe, as an object that is nested too deeply.</summary>
    public bool IsTruncated { get; set; }

    public bool IsContainer => Kind is InputKind.Object or InputKind.List or InputKind.Patch;

    public InputPlace Place { get; init; }

    public InputKind Kind { get; set; }

    /// <summary>Whether its type allows leaving it out.</summary>
    public bool IsOptional { get; set; }

    /// <summary>Whether a usual request leaves it out, as it does a filter, or a related entity.</summary>
    public bool IsUnusual { get; set; }

    /// <summary>
    /// Whether some request must deliver it if its route writes. Of the unusual inputs, an option such as <c>?reserve=true</c> and a list
    /// such as the lines of an order can lead to further writes. A row version or a reference to one related entity is not expected.
    /// </summary>
    public bool IsExpected => !IsUnusual || (!IsTruncated && (Kind == InputKind.List || Place is InputPlace.Query or InputPlace.Header));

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
