namespace SimGraph.Properties.Consensus;

/// <summary>One schedule of consensus cores.</summary>
/// <param name="Schedule">The seed of its options and steps.</param>
/// <param name="Founders">Voters at the start. Two more nodes wait to be added.</param>
/// <param name="Steps">Steps with faults, after which the cluster must recover.</param>
/// <param name="HasLeases">Whether leaders answer reads by lease. Without leases, clocks run at any speed.</param>
/// <param name="DriftPercent">With leases, how much faster the fastest clock may run than the slowest.</param>
public sealed record ConsensusPlan(int Schedule, int Founders, int Steps, bool HasLeases, int DriftPercent)
{
    /// <summary>How often an election or a membership change is followed at once by a request or by a leader failure.</summary>
    public int ReactionPercent { get; init; }

    /// <summary>Whether the membership records data folders, and members lose their disks and are replaced.</summary>
    public bool LosesDisks { get; init; }

    /// <summary>How often an append request carries only its first entries, or none.</summary>
    public int ShortAppendPercent { get; init; }
}
