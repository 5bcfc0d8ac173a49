using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A team may use PUT or DELETE like POST, and control all of its clients. An idempotency key, in contrast, is sent for repetitions.
/// </summary>
internal sealed class SingleAttempt : Doubt
{
    public override string Name => "single-attempt";

    public override bool AppliesTo(Breach breach, Evidence evidence) => !evidence.Expected.Plan.HasIdempotencyKey;

    public override string Condition(Breach breach, Evidence evidence) => "no client or proxy repeats this request";
}
