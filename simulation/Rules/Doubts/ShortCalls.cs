using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A lock has expired during a slow call, but that call may never take so long in production. The warning is minor unless the call goes to
/// another service.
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
