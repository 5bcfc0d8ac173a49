using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Comparison;

// A request with a failed call should have its usual effect or none. This class sorts every difference from the usual effect into one of
// five groups, so that each rule can ask for the group that it is about. Take a payment that usually debits 30, and inserts a receipt:
//
//   Missing        the receipt is not there
//   Duplicates     there are two receipts
//   Doubled        60 are debited
//   HandlerWrites  a catch block has inserted a row with the state "failed"
//   Unusual        anything else, such as a receipt with another sum
/// <summary>Compares the effect of a request under a fault with its effect without one.</summary>
internal sealed class FaultEvidence
{
    private readonly Evidence _evidence;
    private readonly bool _repeatsWrite;

    public FaultEvidence(Evidence evidence)
    {
        _evidence = evidence;
        _repeatsWrite = evidence.FindRepeatedCall(static call => call.Writes) is not null;

        // A fault in background work cannot change the body of the answer, so only the status counts then.
        HasFailed = evidence.Answer >= (evidence.IsBackground ? AnswerChange.Error : AnswerChange.OtherFlag);
        MayHaveFailed = HasFailed || evidence is { IsDirect: true } or { IsBackground: false, Answer: AnswerChange.OtherText };

        // First set aside what an error handler has written. The rest is compared with the usual effect.
        ObservedCall[] handling = [.. evidence.CallsAfterFault.Where(IsOfErrorHandler)];
        HandlerWrites = evidence.Committed.Where(MayDescribeFailure).Where(part => handling.Any(part.MayBeMadeBy));
        Regular = evidence.Committed.Without(HandlerWrites);
        Retried = evidence.Trial.Second is { } retry ? evidence.Expected.Reader.Read(retry).Without(HandlerWrites) : null;

        // Each extra change is a duplicate of a usual one, a usual change with another value, or unrelated.
        Effect surplus = Regular.Without(Once), withOtherValue = surplus.Without(Regular.Beyond(Once));
        Duplicates = Regular.DuplicatesOf(Once);
        Doubled = withOtherValue.Where(IsDoubled);
        Unusual = surplus.Without(Duplicates).Without(Doubled);

        // A balance that has changed by 60 instead of 30 does not lack the 30.
        Missing = Once.Without(Regular).Beyond(Doubled);
        Refunds = Missing.Where(static part => part.Growth is not null)
            .Where(part => !evidence.Committed.At(part).Any())
            .Has(part => handling.Any(part.MayBeMadeBy));
    }

    /// <summary>Whether the client has been told of a failure, by the status or by a flag such as <c>{"ok": false}</c>.</summary>
    public bool HasFailed { get; }

    /// <summary>The result of a method may report a failure too, and so may another text in a successful answer.</summary>
    public bool MayHaveFailed { get; }

    /// <summary>What an error handler has written about the failure, such as a payment in the state "failed".</summary>
    public Effect HandlerWrites { get; }

    /// <summary>What the regular path of the request has committed: all changes without the <see cref="HandlerWrites"/>.</summary>
    public Effect Regular { get; }

    /// <summary>The same after a retry of the client; null if there was none.</summary>
    public Effect? Retried { get; }

    /// <summary>The rows, elements and calls of which there are more than usual.</summary>
    public Effect Duplicates { get; }

    /// <summary>The values that have been changed twice.</summary>
    public Effect Doubled { get; }

    /// <summary>The other changes that an execution without the fault lacks.</summary>
    public Effect Unusual { get; }

    /// <summary>The usual changes that are not there.</summary>
    public Effect Missing { get; }

    /// <summary>Whether an error handler has changed an amount back.</summary>
    public bool Refunds { get; }

    /// <summary>Whether the error handler has written to a table of the usual effect, and not merely to a log of errors.</summary>
    public bool MarksFailure => HandlerWrites.Tables.Intersect(Once.Tables).Any();

    /// <summary>Whether a row is gone that a request without the fault keeps.</summary>
    public bool DeletesRow => Unusual.Has(static part => part.IsDeletion);

    /// <summary>Whether the request and its retry together have exactly the usual effect.</summary>
    public bool RetryCompletes => Retried?.Is(Once) == true;

    /// <summary>Whether a usual change is still missing after a retry.</summary>
    public bool RetryLeavesGap => Retried is { } both && !Once.Without(both).IsEmpty;

    /// <summary>The changes of <see cref="Missing"/> for which nothing equivalent was written.</summary>
    public Effect Lost
    {
        get
        {
            // A worker may note a failed attempt in the row of a job that it then finishes.
            Effect missing = _evidence.IsBackground ? Missing.Beyond(HandlerWrites) : Missing;
            return missing.Where(usual => !Unusual.At(usual).Any(row => OnlyAddsTimestamps(row, usual)));
        }
    }

    /// <summary>The calls that the retry of an incomplete request has sent again, if they are all that is wrong.</summary>
    public Effect CallsOfRetry
    {
        get
        {
            if (Retried is not { } both || Missing.IsEmpty)
            {
                return Effect.None;
            }

            bool leavesWrongRows = Regular.Rows.HasData && !both.Without(Once).Rows.IsEmpty;
            return leavesWrongRows ? Effect.None : both.DuplicatesOf(Once).Calls;
        }
    }

    private Effect Once => _evidence.Once;

    private Effect Twice => _evidence.Expected.Twice;

    /// <summary>Whether a new row is left in an earlier state than usual, such as a payment that is still "pending".</summary>
    public bool LeavesUnfinishedRow() =>
        Unusual.Where(static part => part.IsInsertion).Has(row => Missing.At(row).Any(usual => IsUnfinished(row, usual)));

    // A row shows that it is unfinished by a label, by an expiry time, or by nothing but a missing timestamp.
    private static bool IsUnfinished(EffectPart row, EffectPart usual)
    {
        ILookup<string, Cell> cells = row.Cells.ToLookup(static cell => cell.Path);
        Cell[] differing = [.. usual.Cells.Where(static cell => !cell.IsTimestamp)
            .Where(cell => cells[cell.Path].All(own => own.Compared != cell.Compared))];
        bool hasOtherLabel = differing.Where(static cell => Values.MayBeLabel(cell.New))
            .Any(cell => cells[cell.Path].Any(static own => Values.MayBeLabel(own.New)));
        bool expires = row.Cells.ExceptBy(usual.Cells.Select(static cell => cell.Path), static cell => cell.Path)
            .Any(static cell => Values.TimeOf(cell.New) is not null);
        return differing is [] || hasOtherLabel || expires;
    }

    private static bool OnlyAddsTimestamps(EffectPart row, EffectPart usual) =>
        row.Cells.Count > usual.Cells.Count && new Effect([row]).WithoutTimestamps().Is(new Effect([usual]).WithoutTimestamps());

    private bool IsOfErrorHandler(ObservedCall call)
    {
        if (_evidence.Expected.Alone.Calls.All(usual => usual.Name != call.Name))
        {
            return true;
        }

        // A handler may use the usual statement with other values. But a request may not notice its cancellation, and simply continue.
        return MayHaveFailed && call.Owner == CallOwners.Request && _evidence.Trial.First.Status != RequestOutcome.Cancelled;
    }

    // An error handler records a state or a message. A change of a balance or of stock never counts as such a record.
    private bool MayDescribeFailure(EffectPart part)
    {
        if (part is { IsInsertion: false, IsUpdate: false })
        {
            return false;
        }

        return !Once.Contains(part) && !Twice.Contains(part) && FactorOf(part) is null;
    }

    private bool IsDoubled(EffectPart part)
    {
        if (part.IsCall)
        {
            return false;
        }

        return Twice.Contains(part) || FactorOf(part) > 1 || IsAppendedAgain(part);
    }

    // The text "a" usually becomes "ab", and has now become "abb".
    private bool IsAppendedAgain(EffectPart part)
    {
        if (!_repeatsWrite || part is not { IsUpdate: true, Growth: null })
        {
            return false;
        }

        return Once.At(part).Select(static usual => usual.Cells[0]).Any(usual =>
        {
            int oldLength = usual.Old?.Length ?? 0;
            return usual.Compared?.Length > oldLength && part.Cells[0].Compared == usual.Compared + usual.Compared[oldLength..];
        });
    }

    /// <summary>Returns the growth of an amount as a multiple of the usual one. Returns null if the number may name a state.</summary>
    private double? FactorOf(EffectPart part)
    {
        if (part.Growth is not { } growth || Once.At(part).FirstOrDefault() is not { Growth: { } usualGrowth and not 0 } usual)
        {
            return null;
        }

        double factor = (double)growth / (double)usualGrowth;
        bool accumulates = !Twice.Contains(usual);
        if (accumulates)
        {
            return factor;
        }

        // An enum that goes from Open = 0 to Failed = 2 instead of Paid = 1 only looks doubled.
        bool looksLikeEnum = Values.MayBeLabel(part.Cells[0].New) || Values.NumberOf(part.Cells[0].Old) == 0;
        if (looksLikeEnum && !_repeatsWrite)
        {
            return null;
        }

        return growth == 2 * usualGrowth || growth == -usualGrowth ? factor : null;
    }
}
