using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Doubts;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

/// <summary>
/// Only one more request fits before a boundary, and two overlapping ones both succeed. For example, two orders both see the last item in
/// stock, which then becomes negative.
/// </summary>
internal sealed class ExceededLimit : RequestRule
{
    public override string Name => "exceeded-limit";

    public override string Claim => "A limit that refuses a request in sequence also refuses it in an overlap.";

    public override string Predicate => "exceeds its limit";

    public override string Repair =>
        "Check and change in one conditional UPDATE, or lock the row that the limit belongs to with SELECT ... FOR UPDATE.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [ new ReportedFailure()];

    public override string FamilyOf(Evidence evidence) => "overlap";

    public override Breach? Check(Evidence evidence)
    {
        return evidence is { State.Kind: StateKind.Boundary, Overlap: { AcceptsTooMany: true, Difference.IsEmpty: false } overlap }
            ? overlap.ToBreach()
            : null;
    }
}
