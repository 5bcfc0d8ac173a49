using SimGraph.Simulation.Exploration;

namespace SimGraph.Soak.Nightly.State;

/// <summary>What was found out about a failure. A part that is not known is empty.</summary>
/// <param name="Events">The report of one of its runs. Earlier versions stored only the lines that led to it.</param>
/// <param name="Picture">An HTML page with that run.</param>
/// <param name="Origin">The first bad commit, or why that is not known.</param>
internal sealed record Diagnosis(string Events, string Picture = "", string Origin = "")
{
    /// <summary>Of the run in the report, after shrinking.</summary>
    public RunSize? Size { get; init; }

    /// <summary>Whether that run did not show the failure in a new process. The report then says so, and has no command.</summary>
    public bool NeedsEarlierRuns { get; init; }

    /// <summary>Whether this session's build has made the report. Otherwise its lines and its recording may be out of date.</summary>
    public bool IsOfThisBuild { get; init; }
}
