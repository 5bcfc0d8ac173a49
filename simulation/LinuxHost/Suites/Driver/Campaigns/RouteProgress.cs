namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>How far the search of an assembly has come.</summary>
/// <param name="Routes">The routes that get faults.</param>
/// <param name="Done">Those that have had all of them.</param>
/// <param name="Begun">Those that have had only some.</param>
/// <param name="Left">An estimate of the remaining time; null if there is none yet.</param>
internal sealed record RouteProgress(int Routes, int Done, int Begun, TimeSpan? Left)
{
    /// <summary>Whether <see cref="Left"/> is the rest of a time limit.</summary>
    public bool IsLimit { get; private init; }

    public RouteProgress Within(TimeSpan? limit) => Left is null || limit < Left ? this with { Left = limit, IsLimit = true } : this;
}
