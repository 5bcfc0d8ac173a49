using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Comparison;

/// <summary>Divides the effect of a request with one failed call into what is missing, repeated, and written by error handlers.</summary>
internal sealed class FaultEvidence
{
    private readonly Evidence _evidence;
    private readonly bool _repeatsWrite;

    public FaultEvidence(Evidence evidence)
    {
        _evidence = evidence;
        _repeatsWrite = evidence.FindRepeatedCall(static call => call.Writes) is not null;
        HasFailed = evidence.Answer >= (evidence.IsBackground ? AnswerKind.Error : AnswerKind.OtherFlag);
        MayHaveFailed = HasFailed || evidence.IsDirect || (evidence is { IsBackground: false, Answer: AnswerKind.OtherText });

        ObservedCall[] handling = [.. evidence.CallsAfterFault.Where(IsOfErrorHandler)];
        Notes = evidence.Committed.Where(part => MayBeNote(part) && handling.Any(call => TableNames.IsWritten(part.Subject, call)));
        Effect = evidence.Committed.Without(Notes);
        Retried = evidence.Trial.Second is { } retry ? evidence.Expected.Reader.Read(retry).Without(Notes) : null;

        Duplicates = Effect.DuplicatesOf(Once);
        Doubled = Effect.Without(Once).Without(Effect.Beyond(Once)).Where(IsDoubled);
        Unusual = Effect.Without(Once).Without(Duplicates).Without(Doubled);
        Missing = Once.Without(Effect).Beyond(Doubled);
        Refunds = Missing.Has(part => part.Growth is not null && !evidence.Committed.At(part).Any()
            && handling.Any(call => TableNames.IsWritten(part.Subject, call)));
    }

    /// <summary>Whether the client has been notified of a failure.</summary>
    public bool HasFailed { get; }

    /// <summary>The result of a method may report a failure too, and so may another text in a successful answer.</summary>
    public bool MayHaveFailed { get; }

    /// <summary>What the application has written about the failure, such as a payment in the state "failed".</summary>
    public Effect Notes { get; }

    /// <summary>The committed changes without the <see cref="Notes"/>.</summary>
    public Effect Effect { get; }

    /// <summary>The same after a retry of the client; null if there was none.</summary>
    public Effect? Retried { get; }

    /// <summary>The rows, elements and calls of which there are more than usual.</summary>
    public Effect Duplicates { get; }

    /// <summary>The values that have been changed twice.</summary>
    public Effect Doubled { get; }

    /// <summary>The other changes that an execution without the fault lacks.</summary>
    public Effect Unusual { get; }

    public Effect Missing { get; }

    /// <summary>Whether an error handler has changed an amount back.</summary>
    public bool Refunds { get; }

    /// <summary>Whether the notes are in the tables of the usual effect, and not merely in a log of errors.</summary>
    public bool MarksFailure => Notes.Tables.Intersect(Once.Tables).Any();

    /// <summary>The calls that the retry of an incomplete request has sent again, if they are all that is wrong.</summary>
    public Effect CallsOfRetry => Retried is { } both && !Missing.IsEmpty && (!Effect.Rows.HasData || both.Without(Once).Rows.IsEmpty)
        ? both.DuplicatesOf(Once).Calls : Effect.None;

    private Effect Once => _evidence.Once;

    private Effect Twice => _evidence.Expected.Twice;

    // A request may not notice its cancellation, so its later calls need not be those of a handler.
    private bool IsOfErrorHandler(ObservedCall call) =>
        (MayHaveFailed && call.Owner == CallOwners.Request && _evidence.Trial.Trial.Kind is not CancellationTrial)
        || !_evidence.Expected.Alone.Calls.Any(usual => usual.Name == call.Name);

    private bool MayBeNote(EffectPart part) =>
        (part.IsInsertion || part.IsUpdate) && !Once.Contains(part) && !Twice.Contains(part) && FactorOf(part) is null;

    private bool IsDoubled(EffectPart part) => !part.IsCall && (Twice.Contains(part) || FactorOf(part) > 1 || IsExtendedAgain(part));

    private bool IsExtendedAgain(EffectPart part) =>
        _repeatsWrite && part.IsUpdate && part.Growth is null && Once.At(part).Any(usual =>
            usual.Cells[0] is { Old: var old, Compared: { } once } && once.Length > (old?.Length ?? 0)
            && part.Cells[0].Compared == once + once[(old?.Length ?? 0)..]);

    /// <summary>Returns the growth of an amount as a multiple of the usual one. Returns null if the number may name a state.</summary>
    private double? FactorOf(EffectPart part)
    {
        if (part.Growth is not { } growth || Once.At(part).FirstOrDefault() is not { Growth: not (null or 0) } usual)
        {
            return null;
        }

        bool accumulates = !Twice.Contains(usual);
        bool isMultiple = growth == 2 * usual.Growth || growth == -usual.Growth;
        bool mayBeState = !_repeatsWrite && (Values.MayBeLabel(part.Cells[0].New) || Values.NumberOf(part.Cells[0].Old) == 0);
        return accumulates || (isMultiple && !mayBeState) ? (double)growth / (double)usual.Growth.Value : null;
    }
}
