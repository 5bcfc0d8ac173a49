using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class LostUpdate : RequestRule
{
    public override string Name => "lost-update";

    public override string Claim => "Of two overlapping requests, neither overwrites the change of the other.";

    public override string Predicate => "has a lost update";

    public override string Repair => "Change the value in one UPDATE, or use a concurrency token or SELECT ... FOR UPDATE.";

    public override string FamilyOf(Evidence evidence) => "overlap";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is not { } overlap)
        {
            return Judgement.Sound;
        }

        // The cell is as one of the requests would have left it alone.
        Effect[] singles = Array.ConvertAll(evidence.Expected.Orders, order => evidence.Expected.Reader.Read(order.First));
        bool isLost = overlap.Missing.Has(part =>
            part.IsUpdate && singles.Any(single => new Effect(single.At(part)).Is(new Effect(evidence.Committed.At(part)))));
        return isLost ? overlap.Judge() : Judgement.Sound;
    }
}
