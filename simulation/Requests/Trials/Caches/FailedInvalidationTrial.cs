using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>The write commits, but its call to the cache server never arrives.</summary>
internal sealed class FailedInvalidationTrial : CachedReadTrial
{
    public override string Name => "FailedInvalidation";

    public override MachineFaultKind? Fault => MachineFaultKind.RequestLost;

    public override TimeSpan? FaultDuration => TimeSpan.Zero;

    public override int FaultedOwner => CallOwners.Other;

    public override IEnumerable<RequestTrial> Select(CachedLoad cached) => new TrialSelection(cached.Write)
        .At(FaultedOwner, this, static call => call is { Writes: true, Protocol.HasRows: false }).Take(1);

    public override string Condition(ObservedCall? call, string? partner) => $"a call of {partner} fails";
}
