using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// The local time never jumps on a machine that runs in UTC, as most containers do.
/// </summary>
internal sealed class FixedOffset : Doubt
{
    public override string Name => "fixed-offset";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.State is { ChangesClocks: true };

    public override string Condition(Breach breach, Evidence evidence) => "the time zone of the application has no daylight saving time";
}
