using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>
/// The answer to a complete PUT or DELETE never reaches the client, so it sends the request again. HTTP allows that, and proxies and
/// client libraries do it unasked. Only a request that calls another service gets this trial, because that call cannot be taken back.
/// </summary>
internal sealed class RepetitionTrial : HeldCallTrial
{
    public override string Name => "Repetition";

    public override string Title => "repeated request";

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        bool callsService = selection.Usual.Effects.Any(static call => call is { Protocol.Role: ServerRole.Service, IsIdempotent: false });
        return selection.Plan.IsIdempotent && callsService ? [new(this)] : [];
    }

    public override void Disturb(IHeldCall held) => held.RepeatRequest();

    public override string Condition(ObservedCall? call, string? partner) => "its answer is lost and the client repeats it";

    public override string Story(RequestTrial trial, ObservedCall call) => "the answer is lost, so the client repeats its request";
}
