using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>A PUT or DELETE is not idempotent, but the team may know that no client or proxy repeats it.</summary>
/// <remarks>The doubt does not apply to a request with an idempotency key, because that key is sent for repetitions.</remarks>
internal sealed class SingleAttempt : Doubt
{
    public override string Name => "single-attempt";

    public override bool AppliesTo(Breach breach, Evidence evidence) => !evidence.Expected.Plan.HasIdempotencyKey;

    public override string Condition(Breach breach, Evidence evidence) => "no client or proxy repeats this request";
}
