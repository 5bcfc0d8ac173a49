using SimGraph.Rules.Generation;
using SimGraph.Rules.Routes;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>What a run of an <see cref="HttpSuite"/> has done.</summary>
internal sealed record HttpReport
{
    public bool HasStarted { get; init; }

    /// <summary>The routes of the requests before the one that has failed, or has had a trial.</summary>
    public IReadOnlyList<Route> Sequence { get; init; } = [];

    /// <summary>The status of each request that has been sent.</summary>
    public IReadOnlyList<(Route Route, int Status)> Answers { get; init; } = [];

    /// <summary>How many columns each of those requests has changed.</summary>
    public IReadOnlyList<int> ChangedColumns { get; init; } = [];

    /// <summary>The route for which the file was generated; null for a file of the user.</summary>
    public Route? Subject { get; init; }

    /// <summary>The route that has answered with status 500, if any.</summary>
    public Route? Crashed { get; init; }

    /// <summary>The parts of the application that were replaced and used, such as "mail (IEmailSender)".</summary>
    public IReadOnlyList<string> Replaced { get; init; } = [];

    /// <summary>The requests that were refused or not sent, and the lines that are not supported, each with its place.</summary>
    public IReadOnlyList<string> Problems { get; init; } = [];

    /// <summary>The keys that the application has read without getting a value, the latest first.</summary>
    public IReadOnlyList<string> MissingSettings { get; init; } = [];

    /// <summary>The keys of the supplied connection strings, if the start has failed or their database was never opened.</summary>
    public IReadOnlyList<string> SuspectSettings { get; init; } = [];

    /// <summary>Null unless the run is the <see cref="HttpSuite.Search"/>, and the application has started.</summary>
    public GeneratedRequests? Generated { get; init; }
}
