using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// The application may store a failure as its outcome, for someone to act on. For example, a job that cannot be started gets the state
/// "failed". The warning is minor unless an amount stays changed, or a worker has given up.
/// </summary>
internal sealed class StoredFailure : Doubt
{
    public override string Name => "stored-failure";

    public override bool AppliesTo(Breach breach, Evidence evidence) =>
        breach.Harm == Harm.StoredDefault || (breach.Harm == Harm.Loss && evidence.Fault!.MarksFailure);

    public override string Condition(Breach breach, Evidence evidence) => breach.Harm == Harm.StoredDefault
        ? "all readers take the stored value as unknown"
        : "someone acts on the failure that is stored";

    // A worker that gives up after one transient fault is worth a warning, and so is a failure that keeps the customer's money.
    public override Breach Refine(Breach breach, Evidence evidence)
    {
        FaultEvidence fault = evidence.Fault!;
        bool keepsAmountOrDeletion = fault.Regular.Has(static part => part is { Growth: not null } or { IsDeletion: true });
        if (breach.Harm != Harm.Loss || evidence.IsBackground || keepsAmountOrDeletion)
        {
            return breach;
        }

        bool storesState = fault.HandlerWrites.Has(written => fault.Missing.At(written).Any(usual => HasOtherState(written, usual)));
        return breach with { IsMinor = storesState };
    }

    // "failed" for "running" is a state. A latitude of 0 for 50.06 is a default.
    private static bool HasOtherState(EffectPart written, EffectPart usual) => (
        from own in written.Cells
        join other in usual.Cells on own.Path equals other.Path
        where own.Compared != other.Compared
        select Values.MayBeLabel(own.New) && Values.MayBeLabel(other.New)).Contains(true);
}
