using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// After two overlapping requests, a value is as only one of them would have left it. For example, two sales both read 100 free seats, and
/// both write 99.
/// </summary>
internal sealed class LostUpdate : RequestRule
{
    public override string Name => "lost-update";

    public override string Claim => "Of two overlapping requests, neither overwrites the change of the other.";

    public override string Assumption => "The overwritten value matters to the application.";

    public override string Predicate => "has a lost update";

    public override string Repair => "Change the value in one UPDATE, or use a concurrency token or SELECT ... FOR UPDATE.";

    public override IReadOnlyList<Doubt> Doubts { get; } = SharedDoubts.OfConflicts;

    public override string FamilyOf(Evidence evidence) => "overlap";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Overlap is not { } overlap)
        {
            return null;
        }

        Effect[] ofOneRequest = Array.ConvertAll(evidence.Expected.Orders, order => evidence.Expected.Reader.Read(order.First));
        bool isOverwritten = overlap.Missing.Where(static part => part.IsUpdate)
            .Has(cell => ofOneRequest.Any(single => new Effect(single.At(cell)).Is(new Effect(evidence.Committed.At(cell)))));
        return isOverwritten ? overlap.ToBreach() : null;
    }
}
