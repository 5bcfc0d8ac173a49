using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>The write commits, but its answer is lost. The exception then skips the invalidation that follows.</summary>
internal sealed class UnconfirmedWriteTrial : CachedReadTrial
{
    public override string Name => "UnconfirmedWrite";

    public override MachineFaultKind? Fault => MachineFaultKind.AnswerLost;

    public override TimeSpan? FaultDuration => TimeSpan.Zero;

    public override int FaultedOwner => CallOwners.Other;

    public override IEnumerable<RequestTrial> Select(CachedLoad cached) => new TrialSelection(cached.Write)
        .At(FaultedOwner, this, static call => call is { Writes: true, Protocol.HasRows: true }).TakeLast(1);

    public override string Condition(ObservedCall? call, string? partner) => $"a call of {partner} fails";
}
