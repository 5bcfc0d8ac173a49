using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>How much one test was explored.</summary>
/// <param name="Assembly">The file name of the test assembly, without its extension.</param>
/// <param name="Test">The test.</param>
/// <param name="Quiet">The verdict of its quiet run.</param>
/// <param name="Runs">The number of its runs.</param>
/// <param name="Elapsed">The real time of those runs.</param>
internal sealed record TestTotals(string Assembly, TestMethod Test, TestVerdict Quiet, int Runs, TimeSpan Elapsed)
{
    /// <summary>Its runs under faults, which <see cref="Runs"/> does not count.</summary>
    public FaultTotals Faults { get; init; }

    /// <summary>The bounds on preemptions that it has finished; null if no search of its schedules has begun.</summary>
    public ScheduleCoverage? Schedules { get; init; }

    /// <summary>Whether it got no more seeds after one of its runs was stopped as slow.</summary>
    public bool IsSetAside { get; init; }

    /// <summary>Whether it can vary, but the time has sufficed only for its quiet run.</summary>
    public bool LacksSeeds { get; init; }
}
