using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class LostWrite : RequestRule
{
    public override string Name => "lost-write";

    public override string Claim => "A request that reports success has its whole effect.";

    public override string Predicate => "reports success but has a lost write";

    public override string Repair => "Report the failure to the caller, or keep the work in a table until it has succeeded.";

    public override string FamilyOf(Evidence evidence) => "lost";

    public override Judgement Check(Evidence evidence) => evidence.Trial.Trial.Kind.ReplacesHost ? Judgement.Sound : FindMissing(evidence);

    public static Judgement FindMissing(Evidence evidence)
    {
        // The remains of a request that may have failed are a partial write.
        if (evidence.Fault is not { HasFailed: false } fault || evidence.IsDirect
            || evidence is { Expected.Plan.IsHandler: true, IsBackground: false, Answer: >= AnswerKind.OtherText }
            || (fault.MayHaveFailed && (!fault.Effect.IsEmpty || fault.MarksFailure)))
        {
            return Judgement.Sound;
        }

        // A worker may note a failed attempt in the row of work that it then finishes.
        Effect missing = evidence.IsBackground ? fault.Missing.Beyond(fault.Notes) : fault.Missing;
        missing = missing.Where(part => !fault.Unusual.At(part).Any(own => OnlyAddsTimestamps(own, part)));
        bool deletes = fault.Unusual.Has(static part => part.IsDeletion);
        if (missing.IsEmpty && !deletes)
        {
            return Judgement.Sound;
        }

        Effect difference = missing.Plus(fault.Unusual);
        bool onlyValuesDiffer = !deletes && missing.Beyond(fault.Unusual).IsEmpty && !missing.Has(evidence.Expected.IsAmount);
        bool isAbandoned = Workers.HaveAbandoned(evidence, difference.Tables);
        bool isFinal = evidence.Trial.Trial.Kind.ReplacesHost || (isAbandoned && evidence.Trial.HasWaited);
        bool mayBeCompleted = !isFinal && MayBeCompletedLater(evidence, fault, missing);
        bool looksDone = fault is { Unusual.IsEmpty: true, Notes.IsEmpty: true, Effect.IsEmpty: false };
        string? wider = isAbandoned && !fault.Effect.IsEmpty && !evidence.Trial.Trial.Kind.ReplacesHost ? LostWork.CauseOf(evidence) : null;
        return (Judgement.Error(difference) with { WiderCause = wider })
            .Unless(evidence.Trial.IsResumed && !looksDone, "this later state is a valid end of the work")
            .Unless(mayBeCompleted, "later background work completes it")
            .Unless(!evidence.IsBackground && evidence.MayBeOptional, "the failed call is optional")
            .Unless(MayBeReported(evidence, missing), "the answer reports the failure")
            .Unless(onlyValuesDiffer && !isAbandoned, "both values are valid")
            .Unless(fault.MarksFailure, "other work acts on what the error handler has written")
            .Unless(Bookkeeping.OnlyStamps(evidence.Expected, difference), Bookkeeping.OptionalTimestamp)
            .Unless(Bookkeeping.IsCleanup(evidence.Expected, fault.Missing), Bookkeeping.LaterCleanup)
            .UnlessLog(!evidence.Trial.Trial.Kind.ReplacesHost && !fault.Effect.IsEmpty && Bookkeeping.MayBeLog(evidence.Expected, difference));
    }

    // An answer that merely shows the amounts as they are stored reports no failure.
    private static bool MayBeReported(Evidence evidence, Effect missing)
    {
        bool showsAmounts = evidence.Expected.Answers.NewsIn(evidence.Trial.First.Answer) is [_, ..] news
            && news.All(cell => !Values.MayBeLabel(cell.New)
                && missing.Has(part => part.Growth is not null && Values.NumberOf(part.Cells[0].Old) == Values.NumberOf(cell.New)));
        return evidence is { IsBackground: false, Answer: not AnswerKind.Usual } && !showsAmounts;
    }

    private static bool OnlyAddsTimestamps(EffectPart row, EffectPart usual) =>
        row.Cells.Count > usual.Cells.Count && new Effect([row]).WithoutTimestamps().Is(new Effect([usual]).WithoutTimestamps());

    private static bool MayBeCompletedLater(Evidence evidence, FaultEvidence fault, Effect missing)
    {
        bool leavesTrace = !fault.Unusual.IsEmpty || !fault.Notes.IsEmpty;
        if (evidence.IsBackground)
        {
            return leavesTrace || !IsMarkedAsDone(evidence, missing);
        }

        return evidence.Expected.IsBackground(missing) || (leavesTrace && evidence.Struck?.Protocol.Role == ServerRole.Broker);
    }

    // If the rows say that the work is done, nothing will send the call again. The changes of its consumers are then missing too.
    private static bool IsMarkedAsDone(Evidence evidence, Effect missing)
    {
        ObservedCall[] marks =
            [.. evidence.Expected.Alone.Calls.Where(static call => call is { Owner: CallOwners.Background, Writes: true })];
        if (missing.Rows.IsEmpty)
        {
            return marks.Any(static call => call.Protocol.Role is ServerRole.Database or ServerRole.Cache);
        }

        return missing.Has(part => part.IsMessage && part.Subject == evidence.Struck?.Name)
            && evidence.CallsAfterFault.Any(call => TableNames.WrittenBy(call).Any() && marks.Any(mark => mark.Name == call.Name));
    }
}
