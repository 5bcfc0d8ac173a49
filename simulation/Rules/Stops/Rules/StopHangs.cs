using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>
/// The stop has not ended after five virtual minutes, or when its test is ended as a hang. For example, it awaits a loop that reconnects
/// without its token.
/// </summary>
internal sealed class StopHangs : StopRule
{
    public override string Name => "stop-hangs";

    public override string Claim => "A stop ends.";

    public override IReadOnlyList<StopDoubt> Doubts => [new TestCutShort(), new CallerLimit(), new UnseenWork()];

    public override StopBreach? Check(StopEvidence stop) => stop.Outcome == StopOutcome.Hangs ? StopWords.OfWait(stop, "hangs") : null;
}
