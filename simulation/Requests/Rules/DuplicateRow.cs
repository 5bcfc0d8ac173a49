using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class DuplicateRow : RequestRule
{
    public override string Name => "duplicate-row";

    public override string Claim => "A row that is meant once is inserted once.";

    public override string Predicate => "inserts a duplicate row";

    public override string Repair => "Add a unique index, on a key that is chosen before the first attempt, and handle its violation.";

    public override string FamilyOf(Evidence evidence) => evidence.Overlap is null ? "repeated" : "overlap";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Overlap is { } overlap)
        {
            bool isCopy = overlap.Surplus.Has(part => part.IsInsertion && overlap.Nearest.Contains(part));
            return isCopy ? overlap.Judge() : Judgement.Sound;
        }

        if (evidence.Fault?.Duplicates.Where(static part => part.IsInsertion) is not { IsEmpty: false } rows)
        {
            return Judgement.Sound;
        }

        // After a lost answer, the first row has been committed as if nothing had failed.
        bool repeatsCommit = evidence.Struck is { Fault: MachineFaultKind.AnswerLost, Protocol.HasRows: true, Writes: true };
        return Judgement.Error(rows)
            .Unless(!evidence.IsBackground && evidence.Expected.IsBackground(rows), "background work adds these rows regularly")
            .Unless(!repeatsCommit && !rows.Has(evidence.Expected.Known.Contains), "the additional rows only record the failure")
            .UnlessLog(Bookkeeping.MayBeLog(evidence.Expected, rows));
    }
}
