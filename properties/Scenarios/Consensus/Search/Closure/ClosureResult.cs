namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>The progress or final result of a <see cref="ClosureSearch"/>.</summary>
/// <param name="Histories">Distinct combinations of the disks and the checker's past.</param>
/// <param name="NodeStates">Distinct states of single nodes.</param>
/// <param name="IsComplete">Whether every execution within the bounds passes all checks.</param>
internal sealed record ClosureResult(int Histories, int NodeStates, bool IsComplete)
{
    /// <summary>The message of the check that failed; null if none did.</summary>
    public string? Alarm { get; init; }

    /// <summary>An execution that fails the check, as commands of the data-driven tests; null if the alarm is unconfirmed.</summary>
    public IReadOnlyList<string>? Script { get; init; }
}
