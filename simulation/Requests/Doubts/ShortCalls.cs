using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// Every lock that expires can expire too early. A team may know that the calls under it are much faster than their timeouts.
/// </summary>
internal sealed class ShortCalls : Doubt
{
    public override string Name => "short-calls";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.Trial.Trial.Hold == LongHold.Lease;

    public override string Condition(Breach breach, Evidence evidence) => "this call never takes longer than the lock or the lease lasts";

    // Another service is often slow, and a database rarely for so long.
    public override Breach Refine(Breach breach, Evidence evidence) =>
        breach with { IsMinor = breach.IsMinor || evidence.FaultedCall?.Protocol.Role != ServerRole.Service };
}
