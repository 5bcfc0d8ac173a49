namespace SimGraph.Properties.Consensus;

/// <summary>One schedule of consensus cores.</summary>
/// <param name="Schedule">The seed of the nodes' options, and of the steps if there is no script.</param>
/// <param name="Founders">Voters at the start.</param>
/// <param name="Steps">Without a script, the length of the phase with faults, after which the cluster must recover.</param>
/// <param name="HasLeases">Whether leaders answer reads by lease. Without leases, clocks run at any speed.</param>
/// <param name="DriftPercent">With leases, how much faster the fastest clock may run than the slowest.</param>
public sealed record ConsensusPlan(int Schedule, int Founders, int Steps, bool HasLeases, int DriftPercent)
{
    /// <summary>The schedules that are multiples of this number are coarse.</summary>
    internal const int CoarsePeriod = 3;

    /// <summary>How often an election or a membership change is followed at once by a request or by a leader failure.</summary>
    public int ReactionPercent { get; init; }

    /// <summary>Whether the membership records data folders, and members lose their disks and are replaced.</summary>
    public bool LosesDisks { get; init; }

    /// <summary>How often an append request carries only its first entries, or none.</summary>
    public int ShortAppendPercent { get; init; }

    /// <summary>The number of nodes that start outside the cluster, and wait to be added.</summary>
    public int Spares { get; init; } = 2;

    /// <summary>All steps of the run, such as <c>Crash n2</c>; null to draw them. Shrinking writes a script.</summary>
    /// <exception cref="FormatException">A line is not a step.</exception>
    public IReadOnlyList<string>? Script
    {
        get => Listed?.Select(CoreStepText.Write).ToArray();
        init => Listed = value?.Select(CoreStepText.Read).ToArray();
    }

    /// <summary>The steps of <see cref="Script"/>.</summary>
    internal CoreStep[]? Listed { get; init; }

    /// <summary>Whether the details of the outcome are the steps that had an effect.</summary>
    internal bool RecordsSteps { get; init; }

    /// <summary>Whether the network mostly works between the drawn steps, so that each one achieves more than one message does.</summary>
    internal bool IsCoarse => Schedule % CoarsePeriod == 0;

    internal int NodeCount => Math.Max(1, Founders) + Math.Max(0, Spares);

    internal CoreClocks? Clocks => HasLeases ? new CoreClocks(DriftPercent / 100.0, Spread: DriftPercent / 100.0) : null;
}
