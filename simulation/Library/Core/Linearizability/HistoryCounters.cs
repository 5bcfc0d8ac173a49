namespace SimGraph.Simulation.Linearizability;

/// <summary>Says what the histories of a run or a campaign leave open, given its counters.</summary>
internal static class HistoryCounters
{
    /// <summary>What some history must have done for a pass to mean anything, and the sentence for when none has.</summary>
    public static IEnumerable<(bool IsMet, string Otherwise)> NeedsOf(IReadOnlyDictionary<string, long> counters)
    {
        if (counters.TryGetValue(WorkloadModels.ObservationsCounter, out long reads))
        {
            yield return (reads > 0, "no history has a successful read: this proves nothing");
        }

        if (counters.TryGetValue(WorkloadModels.DecidedCounter, out long decided))
        {
            yield return (decided > 0, "no history was decided within the limits: this proves nothing");
        }
    }

    /// <summary>Returns a clause that follows "but", or null if the histories were all decided, and could have failed.</summary>
    public static string? CaveatOf(IReadOnlyDictionary<string, long> counters) =>
        counters.GetValueOrDefault(WorkloadModels.UndecidedCounter) switch
        {
            0 => counters.GetValueOrDefault(WorkloadModels.ObservationsCounter, -1) == 0 ? "no history has a successful read" : null,
            1 => "1 history was not decided within the limits, and may not be linearizable",
            long count => FormattableString.Invariant($"{count} histories were not decided within the limits, and may not be linearizable"),
        };
}
