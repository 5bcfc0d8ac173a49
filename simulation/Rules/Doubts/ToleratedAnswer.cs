using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// Clients may accept a wrong response if the data is right. For example, the loser of two simultaneous sign-ups gets status 500 instead of
/// 409.
/// </summary>
internal sealed class ToleratedAnswer : Doubt
{
    public override string Name => "tolerated-answer";

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm == Harm.WrongAnswer;

    public override string Condition(Breach breach, Evidence evidence) => $"clients accept {breach.WrongAnswer}";
}
