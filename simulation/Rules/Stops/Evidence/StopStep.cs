namespace SimGraph.Rules.Stops.Evidence;

/// <summary>A line in the story of work that outlives a stop.</summary>
internal sealed record StopStep(TimeSpan At, string Text, string? Place)
{
    /// <summary>False if the owner of the work acts.</summary>
    public bool IsOfWork { get; init; }
}
