using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// Additional rows may only record that an attempt has failed. For example, a payment stays "pending", while the retry of the client
/// creates one that is paid.
/// </summary>
internal sealed class FailureRecord : Doubt
{
    public override string Name => "failure-record";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (evidence.Overlap is { } overlap)
        {
            return overlap is { HasRefusal: true, Missing.IsEmpty: true, HasOnlyNovelSurplus: true };
        }

        return breach.Harm switch
        {
            Harm.Copy => IsNoCopyOfUsualRow(breach.Difference, evidence),
            Harm.Remains => OnlyAddsToUsualEffect(evidence.Fault!) || LeavesHarmlessDraft(evidence),
            _ => false,
        };
    }

    public override string Condition(Breach breach, Evidence evidence)
    {
        if (evidence.Overlap is not null)
        {
            return "the additional changes only record the refusal";
        }

        return evidence.Fault!.LeavesUnfinishedRow()
            ? "all readers ignore rows that are left in this state"
            : "the additional changes only record the failure";
    }

    private static bool IsNoCopyOfUsualRow(Effect rows, Evidence evidence)
    {
        // After a lost answer, the first row was committed as if nothing had failed. Any further row is then a true duplicate.
        if (evidence.FaultedCall is { Fault: MachineFaultKind.AnswerLost, Protocol.Role: ServerRole.Database, Writes: true })
        {
            return false;
        }

        return rows.HasOnly(static row => row.IsInsertion) && !rows.Has(evidence.Expected.Known.Contains);
    }

    private static bool OnlyAddsToUsualEffect(FaultEvidence fault) => fault is { Missing.IsEmpty: true, DeletesRow: false };

    // A draft is not harmless if it keeps the retry from doing the work, or if the bank has already charged for it.
    private static bool LeavesHarmlessDraft(Evidence evidence) =>
        evidence.Fault is { RetryLeavesGap: false } fault && fault.LeavesUnfinishedRow()
        && LookupCall.ChangesSentAgainByRetry(evidence).IsEmpty;
}
