namespace SimGraph.Cluster.Discovery;

/// <summary>An observer's decision about a member record.</summary>
/// <param name="Verdict">Whether the record is accepted.</param>
/// <param name="KnownEpoch">The newest epoch of the node that the observer knows.</param>
/// <param name="Reason">Why the record is refused; empty if it is accepted.</param>
public readonly record struct Admission(AdmissionVerdict Verdict, ulong KnownEpoch, string Reason)
{
    /// <summary>True if the record is accepted.</summary>
    public bool IsWelcome => Verdict == AdmissionVerdict.Welcome;
}
