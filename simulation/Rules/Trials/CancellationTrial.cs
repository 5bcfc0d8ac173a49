using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>The client leaves during a call, so the request's token is cancelled. For example, a user closes the page.</summary>
internal sealed class CancellationTrial : HeldCallTrial
{
    public override string Name => "Cancellation";

    public override bool NeedsOpenRequest => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) => selection.AtCalls(this, selection.IsAwaited);

    public override void Disturb(IHeldCall held) => held.CancelRequest();

    public override string Condition(ObservedCall? call, string? partner) => "the client cancels";

    public override string Story(RequestTrial trial, ObservedCall call) => "the client cancels its request during the next call";
}
