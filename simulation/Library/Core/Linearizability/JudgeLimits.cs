namespace SimGraph.Simulation.Linearizability;

/// <summary>
/// The limits at which a check ends with <see cref="Verdict.Unknown"/>. Without a deadline the verdict depends only on the history.
/// </summary>
internal sealed record JudgeLimits
{
    /// <summary>Steps of the search, over all partitions.</summary>
    public long StepsMax { get; init; } = long.MaxValue;

    /// <summary>The estimated memory that a search may use for visited states, in bytes.</summary>
    public long MemoryBytesMax { get; init; } = 1L << 30;

    /// <summary>Steps that may be spent on minimizing the explanation. Doubling them makes it about a tenth smaller.</summary>
    public long ExplanationStepsMax { get; init; } = 2_000_000;

    /// <summary>Polled to check whether the time is up; null for no limit.</summary>
    public Func<bool>? IsTimeUp { get; init; }

    /// <exception cref="ArgumentException">A limit is not positive.</exception>
    public void Validate()
    {
        if (StepsMax <= 0 || MemoryBytesMax <= 0 || ExplanationStepsMax <= 0)
        {
            throw new ArgumentException("limits of a check must be positive");
        }
    }
}
