using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Two requests of a test swap places. Both are accepted, but the one that is now first leaves no trace. For example, the webhook "paid"
/// arrives before "placed", finds no order to mark, and still gets status 200. A violation is a warning.
/// </summary>
internal sealed class EarlyRequest : RequestRule
{
    public override string Name => "early-request";

    public override string Claim => "A request that arrives too early is refused, or has its effect later.";

    public override string Predicate => "is accepted but lost";

    public override string Repair => "Refuse it with a status that makes its sender try again, or let either request create the row.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new OrderedClients()];

    public override Breach? Check(Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        if (evidence.Trial is not { Trial.IsSwap: true, Second: { } swapped } trial || expected.Orders is not [{ Second: { } usual }])
        {
            return null;
        }

        var answers = new AnswerReader(
            [.. expected.Plan.References.Where(one => one.Trial.Partner == trial.Trial.Partner).Select(static one => one.Outcomes()[^1])]);
        bool areAccepted =
            swapped.Status == expected.Alone.Status && answers.KindOf(trial.First.Status, trial.First.Answer) == AnswerChange.Usual;
        Effect inOrder = expected.Reader.Read(usual), actual = expected.Reader.Read(swapped), lost = inOrder.Without(actual);

        // A request that undoes the other has nothing to do before it. Any further row may keep the request for later.
        bool undoes = !evidence.Once.Beyond(inOrder).IsEmpty;
        bool leavesTrace = !actual.Without(inOrder).Without(evidence.Once).IsEmpty;
        if (!areAccepted || !expected.CanCompare(trial) || undoes || leavesTrace)
        {
            return null;
        }

        return lost.IsEmpty ? null : new Breach(Harm.Defect, lost)
        {
            BlamesPartner = true,
            Observation = $"The answers are {trial.First.Status} and {swapped.Status}. Committed: {EffectText.Of(actual, inOrder)}.\n"
                + $"In the order of the test: {EffectText.Of(inOrder, actual)}.",
        };
    }
}
