namespace SimGraph.Simulation.Disk;

/// <summary>The disk state after one crash or power loss.</summary>
/// <param name="Pattern">The name of the pattern, for reports.</param>
/// <param name="LosesPower">False when only the process was killed.</param>
/// <param name="Decisions">The decisions that were made, in order.</param>
/// <param name="Disk">The disk afterwards.</param>
internal sealed record Survivor(string Pattern, bool LosesPower, IReadOnlyList<SurvivalDecision> Decisions, DiskSnapshot Disk)
{
    /// <inheritdoc/>
    public override string ToString() => Decisions.Count == 0 ? Pattern : $"{Pattern}: {string.Join(", ", Decisions)}";
}
