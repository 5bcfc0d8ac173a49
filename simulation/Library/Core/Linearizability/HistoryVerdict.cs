namespace SimGraph.Simulation.Linearizability;

/// <summary>The verdict on a history and on each of its partitions.</summary>
/// <param name="Operations">The number of operations.</param>
/// <param name="Partitions">The verdict on each partition. Once one is not linearizable the check stops, so others may be unknown.</param>
internal sealed record HistoryVerdict<TState, TAction>(int Operations, IReadOnlyList<PartitionVerdict<TState, TAction>> Partitions)
{
    /// <summary>Not linearizable if any partition is not; otherwise unknown if any partition is unknown.</summary>
    public Verdict Verdict
    {
        get
        {
            if (Broken is not null)
            {
                return Verdict.NotLinearizable;
            }

            return Partitions.Any(static part => part.Verdict == Verdict.Unknown) ? Verdict.Unknown : Verdict.Linearizable;
        }
    }

    /// <summary>The first non-linearizable partition; null if there is none.</summary>
    public PartitionVerdict<TState, TAction>? Broken => Partitions.FirstOrDefault(static part => part.Verdict == Verdict.NotLinearizable);

    public long States => Partitions.Sum(static part => part.States);

    /// <summary>The number of partitions that needed a search, because the commit order was missing or did not explain them.</summary>
    public int Searched => Partitions.Count(static part => !part.IsWitnessed);
}
