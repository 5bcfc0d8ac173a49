using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials.Caches;

/// <summary>The query has loaded the old value. The write then invalidates the empty cache, and the query stores that value.</summary>
internal sealed class WriteDuringReadTrial : CachedReadTrial
{
    public override string Name => "WriteDuringRead";

    public override MachineFaultKind? Fault => MachineFaultKind.Hold;

    public override IEnumerable<RequestTrial> Select(CachedLoad cached) =>
        new TrialSelection(cached.Read).AtCalls(this, cached.Load.Equals).Select(static trial => trial with { Part = CallPart.Answer });

    public override string Condition(ObservedCall? call, string? partner) => $"it overlaps with {partner}";

    public override string Story(RequestTrial trial, ObservedCall call) => "the answer is delayed, and the second request begins";
}
