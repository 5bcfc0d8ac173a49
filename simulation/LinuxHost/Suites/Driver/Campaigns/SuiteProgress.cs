namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>How far a <see cref="SuiteCampaign"/> has come.</summary>
/// <param name="Tests">The number of selected tests.</param>
/// <param name="Runs">The number of completed runs.</param>
/// <param name="Failing">The number of tests that have failed in some run.</param>
/// <param name="IsExplaining">Whether the exploration has ended, and the findings are being shrunk and confirmed.</param>
internal sealed record SuiteProgress(int Tests, long Runs, int Failing, bool IsExplaining)
{
    /// <summary>The number of tests that have had their first run, which several may share; null after the first runs.</summary>
    public int? Reached { get; init; }

    /// <summary>Null unless routes are being searched.</summary>
    public RouteProgress? Search { get; init; }

    /// <summary>The first test that cannot be simulated, unless it is the only test.</summary>
    public (string Test, string Message)? Obstacle { get; init; }

    /// <summary>The tests whose current run is slow.</summary>
    public IReadOnlyList<string> Slow { get; init; } = [];
}
