using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>The data changes after it was cached. That exposes a write which forgets to invalidate the entry.</summary>
internal sealed class WriteAfterReadTrial : CachedReadTrial
{
    public override string Name => "WriteAfterRead";

    public override MachineFaultKind? Fault => null;

    public override IEnumerable<RequestTrial> Select(CachedLoad cached) => [new(this)];

    public override string Condition(ObservedCall? call, string? partner) => $"{partner} changes its data";
}
