using SimGraph.Rules.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

/// <summary>A consumer receives its message twice, as it does when the broker misses an acknowledgement.</summary>
internal sealed class RedeliveryTrial : TrialKind
{
    public override string Name => "Redelivery";

    public override MachineFaultKind? Fault => MachineFaultKind.Redelivery;

    /// <summary>Another route may send another kind of message through the same queue.</summary>
    public override bool IsSharedByRoutes => false;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => selection.AtBackgroundCalls(this);

    public override string Condition(ObservedCall? call, string? partner) => CallFault.Of(Fault!.Value).Condition(call?.Protocol);
}
