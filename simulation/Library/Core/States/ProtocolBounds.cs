namespace SimGraph.Simulation.States;

/// <summary>How often each event may occur in one execution of a protocol. Null stands for the protocol's own bound.</summary>
internal sealed record ProtocolBounds(int? Timeouts = null, int? Crashes = null, int? Duplicates = null)
{
    public override string ToString() => $"{ModelVerdict.Count(Timeouts ?? 0, "timeout", "timeouts")}, "
        + $"{ModelVerdict.Count(Crashes ?? 0, "crash", "crashes")} and {ModelVerdict.Count(Duplicates ?? 0, "duplicate", "duplicates")}";
}
