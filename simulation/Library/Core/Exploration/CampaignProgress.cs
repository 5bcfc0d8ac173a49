namespace SimGraph.Simulation.Exploration;

/// <summary>The progress of a campaign, for live display.</summary>
internal sealed record CampaignProgress
{
    /// <summary>Real time since the campaign started.</summary>
    public required TimeSpan Elapsed { get; init; }

    /// <summary>Seeds completed.</summary>
    public required long Runs { get; init; }

    /// <summary>Steps of all completed runs, repeated ones included.</summary>
    public required long Steps { get; init; }

    /// <summary>Virtual time of all completed runs.</summary>
    public required TimeSpan VirtualTime { get; init; }

    /// <summary>Faults injected.</summary>
    public required long Faults { get; init; }

    /// <summary>Runs with a violation.</summary>
    public required long Violations { get; init; }

    /// <summary>The largest seed started so far.</summary>
    public required ulong LastSeed { get; init; }

    /// <summary>Counters of the scenario, summed.</summary>
    public required IReadOnlyDictionary<string, long> Counters { get; init; }

    /// <summary>The part of <see cref="Elapsed"/> that counts against <see cref="ExplorerOptions.Time"/>.</summary>
    internal TimeSpan SearchTime { get; init; }
}
