using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Two overlapping requests have an effect that no sequence has, and that no more specific rule describes. For example, one request checks
/// that an order is open and adds an item, while another closes the order and stores its total.
/// </summary>
internal sealed class WriteSkew : RequestRule
{
    private const string RepairOfService = "Let that server decide: send the ETag of the read in If-Match, and start again after 412.";

    public override string Name => "write-skew";

    public override string Claim => "Two overlapping requests have the effect of one after the other.";

    public override string Assumption =>
        "Clients and other servers rely on getting the responses and calls of some sequence of the two requests.";

    public override string Predicate => "acts on outdated data";

    public override string Repair =>
        "Let the database decide: use a unique index, a condition in the UPDATE, a concurrency token or SELECT ... FOR UPDATE.";

    public override IReadOnlyList<Doubt> Doubts { get; } = SharedDoubts.OfConflicts;

    public override string FamilyOf(Evidence evidence) => "overlap";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is not { } overlap)
        {
            return null;
        }

        if (!overlap.Difference.IsEmpty)
        {
            bool isInOtherService = overlap.Difference.HasOnly(static part => part.Call?.Protocol.Role == ServerRole.Service);
            Breach breach = overlap.ToBreach();
            return isInOtherService && evidence.Once.Rows.IsEmpty ? breach with { Repair = RepairOfService } : breach;
        }

        return MisleadsLoser(evidence) ? new Breach() : null;
    }

    // "Ship" and "cancel" exclude each other. If both get 200 and the order is only shipped, the other client believes in a cancellation.
    private static bool MisleadsLoser(Evidence evidence)
    {
        if (evidence.Overlap is not { IsPair: true, AcceptsTooMany: true })
        {
            return false;
        }

        // A deletion may count as the later request, and two requests with the same effect have no loser.
        Expectation expected = evidence.Expected;
        bool oneDeletes = expected.Orders.Any(static order => order.Second!.Status == Statuses.NotFound);
        bool haveSameEffect = expected.Orders.All(order => expected.Reader.Read(order.Second!).Is(evidence.Committed));
        return !oneDeletes && !haveSameEffect;
    }
}
