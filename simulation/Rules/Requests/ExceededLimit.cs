using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Only one more request fits before a boundary, and two overlapping ones both succeed. For example, two orders both see the last item in
/// stock, which then becomes negative.
/// </summary>
internal sealed class ExceededLimit : RequestRule
{
    public override string Name => "exceeded-limit";

    public override string Claim => "A limit that refuses a request in sequence also refuses it in an overlap.";

    public override string Assumption => "The limit must be exact, also for calls to another server.";

    public override string Predicate => "exceeds its limit";

    public override string Repair =>
        "Check and change in one conditional UPDATE, or lock the row that the limit belongs to with SELECT ... FOR UPDATE.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [ new ReportedFailure()];

    public override string FamilyOf(Evidence evidence) => "overlap";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence is not { State.Kind: StateKind.Boundary, Overlap: { HasRefusal: false, Difference.IsEmpty: false } overlap })
        {
            return null;
        }

        // A refusal may have status 200, and then shows only in the missing effect.
        return overlap.AcceptsTooMany || evidence.Expected.Twice.Is(evidence.Once) ? overlap.ToBreach() : null;
    }
}
