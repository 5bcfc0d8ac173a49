using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Requests.Generation;

/// <summary>The result of a <see cref="RouteSearch"/>.</summary>
internal sealed record GeneratedRequests
{
    public IReadOnlyList<Route> Routes { get; init; } = [];

    /// <summary>The routes that a generated file or one of the user reaches.</summary>
    public IReadOnlyList<Route> Reached { get; init; } = [];

    /// <summary>Whether a file of the user reaches a route. The one from the template of a project usually does not.</summary>
    public bool HasWorkingFile { get; init; }

    public IReadOnlyList<GeneratedFile> Files { get; init; } = [];

    /// <summary>The route or the file whose request has ended the run; null if none has.</summary>
    public string? Current { get; init; }
}
