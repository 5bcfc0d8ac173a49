using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Search;

/// <summary>What the search of one request does on behalf of all, because they have the same background workers.</summary>
/// <param name="Trials">The faults of those workers.</param>
/// <param name="Survey">What the idle host does.</param>
internal sealed record SharedWork(IReadOnlyList<RequestTrial> Trials, HostSurvey? Survey)
{
    public static SharedWork None => new([], null);
}
