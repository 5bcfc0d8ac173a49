using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

/// <summary>What a run has learned about the background work of its host.</summary>
/// <param name="Settling">How long that work needs to react to a request.</param>
internal sealed record IdleHost(TimeSpan Settling)
{
    /// <summary>Null unless the run has watched its idle host for the whole time.</summary>
    public HostSurvey? Survey { get; init; }

    /// <summary>The tables, columns and calls that the outcomes omit, because the idle host changes them too.</summary>
    public IReadOnlyList<IdleChange> Changes { get; init; } = [];
}
