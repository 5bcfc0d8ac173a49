using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// An application may keep its token until the server refuses it with status 401. A stub that accepts every token does not show that.
/// </summary>
internal sealed class RenewedOnRefusal : Doubt
{
    public override string Name => "renewed-on-refusal";

    public override bool AppliesTo(Breach breach, Evidence evidence) =>
        !evidence.Trial.First.Calls.Any(static call => call is { SentToken: not null, IsError: true });

    public override string Condition(Breach breach, Evidence evidence) =>
        "the application renews the token, and repeats the call, when the server answers 401";
}
