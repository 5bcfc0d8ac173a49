using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A read has failed, and the application takes that for an answer such as "not found". For example, a worker cancels a payout that has
/// been paid, because its lookup timed out. A deletion is an error, and a stored value is a warning.
/// </summary>
/// <remarks>For a default in the usual rows of a request, see <see cref="FallbackValue"/>.</remarks>
internal sealed class FailedRead : RequestRule
{
    public override string Name => "failed-read";

    public override string Claim => "A failed read causes no lasting change that no execution without faults makes.";

    public override string Assumption => "The application does not delete this data on purpose when a read fails.";

    public override string Predicate => "makes a lasting change after a failed read";

    public override string Repair => "Distinguish a failed call from an empty answer. Leave the data as it is, and try again later.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new StoredFailure()];

    public override string FamilyOf(Evidence evidence) => "lost";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Kind is not (CallFailureTrial or TimeoutTrial)
            || evidence is not { IsDirect: false, FaultedCall: { Writes: false } read, Fault: { } fault })
        {
            return null;
        }

        if (read.IsDelivery() || evidence.Trial.IsResumed || !MayChangeData(evidence, read))
        {
            return null;
        }

        bool isReadAgain = evidence.CallsAfterFault.Any(call => call.Name == read.Name && call is { IsError: false, Answer: not null });
        if (!evidence.IsBackground && (isReadAgain || fault.HasFailed))
        {
            // The request has dealt with the failure, or has reported it. What it leaves then is a partial write.
            return null;
        }

        bool mayBeDefault = !evidence.IsBackground && (fault.MayHaveFailed || fault.MarksFailure);
        Effect novel = evidence.Committed.Rows.Where(part => !evidence.Expected.Known.Contains(part));

        // A further attempt may leave a note of the first in its job, such as a count or an error.
        Effect lasting = novel.Where(part => part.IsDeletion || OverwritesOtherData(part, evidence)
            || (!isReadAgain && !mayBeDefault && fault.Missing.At(part).Any()));
        if (lasting.IsEmpty)
        {
            return null;
        }

        return new Breach(lasting.Has(static part => part.IsDeletion) ? Harm.Defect : Harm.StoredDefault, lasting);
    }

    // A job that merely stays as it was is lost work, which other rules report.
    private static bool MayChangeData(Evidence evidence, ObservedCall read) => evidence.CallsAfterFault
        .Where(call => call.Owner == read.Owner && call is { IsError: false, HasNoRows: false })
        .Any(static call => TableNames.WrittenBy(call).Any());

    private static bool OverwritesOtherData(EffectPart part, Evidence evidence) =>
        part is { IsUpdate: true, Growth: not 1, Cells: [{ Old: not null } cell] }
        && Values.TimeOf(cell.Old) is null
        && !evidence.Expected.Known.Tables.Contains(part.Subject);
}
