using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>
/// The answer to a complete request never reaches the client, so it sends the request again. HTTP allows that for PUT and DELETE, and
/// proxies and client libraries do it unasked. A request with an idempotency key may be repeated too.
/// </summary>
internal sealed class RepetitionTrial : HeldCallTrial
{
    public override string Name => "Repetition";

    public override string Title => "repeated request";

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) =>
        selection.Plan.IsIdempotent && selection.Usual.HasEffect ? [new(this)] : [];

    public override void Disturb(IHeldCall held) => held.RepeatRequest();

    public override string Condition(ObservedCall? call, string? partner) => "its answer is lost and the client repeats it";

    public override string Story(RequestTrial trial, ObservedCall call) => "the answer is lost, so the client repeats its request";
}
