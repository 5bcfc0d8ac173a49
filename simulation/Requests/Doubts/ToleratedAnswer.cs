using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// A client gets a wrong answer, and only the team knows whether its clients mind. For example, the loser of two simultaneous sign-ups gets
/// status 500 instead of 409, while the data is right.
/// </summary>
internal sealed class ToleratedAnswer : Doubt
{
    public override string Name => "tolerated-answer";

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm == Harm.WrongAnswer;

    public override string Condition(Breach breach, Evidence evidence) => $"clients accept {breach.WrongAnswer}";
}
