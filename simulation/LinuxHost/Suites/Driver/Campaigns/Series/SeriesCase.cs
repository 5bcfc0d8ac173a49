using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Suites.Driver.Campaigns.Series;

// All tests have the same seeds, so the campaign samples the runs that it repeats by their position instead.
/// <summary>The run of a series, as the <see cref="Explorer"/> takes it.</summary>
internal sealed record SeriesCase(long Position, SeriesRun Tried) : RunCase((ulong)Position)
{
    // The search for requests is never run twice: it is long, and may end at a limit of real time.
    public override bool MayRunTwice => !Tried.Tests.IsSearch;

    public override ScenarioOutcome Run(IScenario scenario, ScenarioRequest request) =>
        Tried.Execute((IPlannedScenario)scenario, request, Plan!);
}
