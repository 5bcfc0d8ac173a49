using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// The sender of the second request may always wait for the first. Two independent senders, such as two webhooks, do not.
/// </summary>
internal sealed class OrderedClients : Doubt
{
    public override string Name => "ordered-clients";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.Trial.Trial.IsSwap;

    public override string Condition(Breach breach, Evidence evidence) =>
        $"it is sent only after {evidence.Expected.Plan.Route} has been processed";
}
