using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Targets;

namespace SimGraph.Rules.Generation;

/// <summary>The result of a <see cref="RouteSearch"/>.</summary>
internal sealed record GeneratedRequests
{
    public IReadOnlyList<Route> Routes { get; init; } = [];

    /// <summary>The routes that a generated file or one of the user reaches.</summary>
    public IReadOnlyList<Route> Reached { get; init; } = [];

    /// <summary>The routes whose handlers lie wholly in a package, such as the pages of Identity.</summary>
    public IReadOnlyList<Route> InPackages { get; init; } = [];

    /// <summary>Whether a time limit has ended the search.</summary>
    public bool IsCutShort { get; init; }

    /// <summary>Whether a further run must continue the search. See <see cref="FirstPasses"/>.</summary>
    public bool IsPaused { get; init; }

    /// <summary>See <see cref="FirstPasses.IsHostDamaged"/>.</summary>
    public bool IsHostDamaged { get; init; }

    /// <summary>See <see cref="FirstPasses.Pauses"/>.</summary>
    public SearchPauses Pauses { get; init; }

    /// <summary>See <see cref="FirstPasses.Screened"/>.</summary>
    public IReadOnlyList<string> Screened { get; init; } = [];

    /// <summary>What the search has seen of the files that are tests, except those that get status 500.</summary>
    public IReadOnlyList<ObservedTest> Observed { get; init; } = [];

    /// <summary>The inputs of reached routes that have never arrived at their handlers.</summary>
    public IReadOnlyList<(Route Route, string Name)> MissingInputs { get; init; } = [];

    /// <summary>Whether a file of the user reaches a route. The one from the template of a project usually does not.</summary>
    public bool HasWorkingFile { get; init; }

    public IReadOnlyList<GeneratedFile> Files { get; init; } = [];

    /// <summary>The route or the file whose request has ended the run; null if none has.</summary>
    public string? Current { get; init; }

    /// <summary>Returns the file of a route that is not reached; null if no request for it has got a response.</summary>
    public GeneratedFile? BestAttemptAt(Route route) => Files.FirstOrDefault(file => file.Route == route && file.Refusal is not null);
}
