using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// The response to one user has data that only the other user gets in sequence. For example, a singleton keeps the current tenant in a
/// field, which a second request overwrites.
/// </summary>
internal sealed class CrossedAnswers : RequestRule
{
    public override string Name => "crossed-answers";

    public override string Claim => "Overlapping users do not get the data of each other.";

    public override string Assumption => "The data in one user's response is not meant for the other user.";

    public override string Predicate => "answers with another user's data";

    public override string Repair =>
        "Keep the state of a request in a scoped service or a local variable, and not in a singleton or a shared HttpClient.";

    public override Breach? Check(Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        if (evidence.Overlap is not { HasRefusal: false } || expected.Plan.RoleOf(evidence.Trial.Trial.Partner) != PartnerRole.OtherUser)
        {
            return null;
        }

        TrialResult usual = expected.Orders.First(static one => !Expectation.IsPartnerFirst(one));
        TrialResult opposite = expected.Orders.First(Expectation.IsPartnerFirst);

        // Two users who edit one row may well read back the change of the other.
        if (usual.First.Rows.Any(row => row.Kind == RowChangeKind.Updated && opposite.First.Rows.Any(row.IsOfSameRow)))
        {
            return null;
        }

        Cell[] foreign =
        [
            .. Foreign(evidence.Trial.First.Answer, [usual.First, opposite.Second!], opposite.First),
            .. Foreign(evidence.Trial.First.OtherAnswer, [opposite.First, usual.Second!], usual.First),
        ];
        return foreign is []
            ? null
            : new Breach { Observation = $"One user gets what only the other gets in sequence{EffectText.Of(foreign, [])}." };

        // A count or a flag may equal that of the other user by chance.
        IEnumerable<Cell> Foreign(AnswerContent answer, RequestOutcome[] own, RequestOutcome other) =>
            expected.Answers.Compare(answer, own[0].Answer).Intersect(expected.Answers.Compare(answer, own[1].Answer))
                .Except(expected.Answers.Compare(answer, other.Answer))
                .Where(cell => evidence.Once.IsEmpty || (Values.NumberOf(cell.New) is null && !Values.IsFlag(cell.New)));
    }
}
