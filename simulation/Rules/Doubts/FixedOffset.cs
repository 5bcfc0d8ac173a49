using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// The application may run in a time zone without daylight saving time, as most containers do. Its local time then never jumps.
/// </summary>
internal sealed class FixedOffset : Doubt
{
    public override string Name => "fixed-offset";

    public override bool AppliesTo(Breach breach, Evidence evidence) => evidence.State is { ChangesClocks: true };

    public override string Condition(Breach breach, Evidence evidence) => "the time zone of the application has no daylight saving time";
}
