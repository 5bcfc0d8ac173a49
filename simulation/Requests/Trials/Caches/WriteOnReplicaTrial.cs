using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>The data changes through a second host, which can invalidate only the cache in its own memory.</summary>
internal sealed class WriteOnReplicaTrial : CachedReadTrial
{
    public override string Name => "WriteOnReplica";

    public override MachineFaultKind? Fault => null;

    public override bool UsesReplica => true;

    public override IEnumerable<RequestTrial> Select(CachedLoad cached)
    {
        bool isSharedByHosts = cached.Read.Calls.Any(static call => call.Protocol.Role == ServerRole.Cache);
        return isSharedByHosts ? [] : [new(this)];
    }

    public override string Condition(ObservedCall? call, string? partner) => $"{partner} changes its data on a second replica";
}
