namespace SimGraph.Simulation.Linearizability;

/// <summary>The result of checking a history.</summary>
/// <param name="Verdict">Whether the history is linearizable.</param>
/// <param name="Operations">The number of operations that may have taken effect.</param>
/// <param name="Partitions">The number of partitions checked.</param>
/// <param name="States">The number of configurations that the searches visited.</param>
/// <param name="Explanation">A multi-line explanation if the history is not linearizable; otherwise null.</param>
/// <param name="Picture">The explanation as an HTML page; null if there is none.</param>
internal sealed record HistoryReport(Verdict Verdict, int Operations, int Partitions, long States, string? Explanation, string? Picture)
{
    /// <summary>The number of successful operations that reveal something about the state. Counted only for histories in JSON.</summary>
    public int Observations { get; init; }

    /// <summary>The other output among the events. Only a history in JSON may have any.</summary>
    public SkippedLines Skipped { get; init; }

    /// <summary>The containers whose names <c>docker compose logs</c> has put before the events of a history in JSON.</summary>
    public IReadOnlyCollection<string> Containers { get; init; } = [];

    /// <summary>The operations of the <see cref="Explanation"/>; null if there is none.</summary>
    public ConflictCore? Core { get; init; }
}
