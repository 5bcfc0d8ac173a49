using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A client may always wait for its first request before it sends the second. Two independent senders, such as two webhooks, do not.
/// </summary>
internal sealed class OrderedClients : Doubt
{
    public override string Name => "ordered-clients";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.Trial.Trial.IsSwap;

    public override string Condition(Breach breach, Evidence evidence) =>
        $"it is sent only after {evidence.Expected.Plan.Route} has been processed";
}
