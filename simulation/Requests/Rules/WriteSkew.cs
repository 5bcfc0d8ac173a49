using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class WriteSkew : RequestRule
{
    public override string Name => "write-skew";

    public override string Claim => "Two overlapping requests have the effect of one after the other.";

    public override string Predicate => "acts on outdated rows";

    public override string Repair =>
        "Let the database decide: use a unique index, a condition in the UPDATE, a concurrency token or SELECT ... FOR UPDATE.";

    public override string FamilyOf(Evidence evidence) => "overlap";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is not { } overlap)
        {
            return Judgement.Sound;
        }

        if (!overlap.Difference.IsEmpty)
        {
            return overlap.Judge();
        }

        // If each request excludes the other, and only one has its effect, the other client has been misled.
        Expectation expected = evidence.Expected;
        bool hasLoser = overlap is { IsPair: true, AcceptsTooMany: true }
            && expected.Orders.All(static order => order.Second!.Status != Statuses.NotFound)
            && !expected.Orders.All(order => expected.Reader.Read(order.Second!).Is(evidence.Committed));
        return hasLoser ? Judgement.Error() : Judgement.Sound;
    }
}
