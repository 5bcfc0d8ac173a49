using System.Net;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;

namespace SimGraph.Hosting.Requests.Judging;

/// <summary>Finds the signs that an application deliberately keeps a part of a request that has failed.</summary>
internal static class Remains
{
    public static Judgement Weigh(Judgement judgement, Evidence evidence, FaultEvidence fault) =>
        evidence.StaysRefused ? judgement : WeighSigns(judgement, evidence, fault);

    private static Judgement WeighSigns(Judgement judgement, Evidence evidence, FaultEvidence fault) => judgement
        .Unless(!fault.Unusual.Calls.Plus(fault.Duplicates.Calls).IsEmpty, "the additional call compensates for the others")
        .Unless(
            fault.MarksFailure && !fault.Effect.Has(part => part.Growth is not null || part.IsDeletion || (part.IsCall && fault.Refunds)),
            "what the error handler has written cancels the other changes")
        .Unless(
            fault.Unusual.Has(part => part.IsInsertion && fault.Missing.At(part).Any(usual => HasOtherState(part, usual))),
            "other work completes or removes the rows that are left in this state")
        .Unless(
            fault.Missing.IsEmpty && !fault.Unusual.Has(static part => part.IsDeletion), "the additional changes only record the failure")
        .Unless(
            fault.Unusual.Has(static part => part is { IsUpdate: true, Cells: [{ Deadline: not null }] })
            && fault.Effect.HasOnly(static part => part is { IsUpdate: true, Growth: null }),
            "this is a lease that expires")
        .Unless(ReportsParts(evidence), "the client repeats only the parts that the answer reports as failed")
        .Unless(evidence.Answer != AnswerKind.Error && evidence.MayBeOptional, "the failed call is optional");

    /// <summary>Whether a new row shows that it is unfinished: by a label, or by nothing but a timestamp.</summary>
    private static bool HasOtherState(EffectPart row, EffectPart usual)
    {
        ILookup<string, Cell> cells = row.Cells.ToLookup(static cell => cell.Path);
        Cell[] differing = [.. usual.Cells.Where(cell => !cell.IsTimestamp && cells[cell.Path].All(own => own.Compared != cell.Compared))];
        return differing is []
            || differing.Any(cell => Values.MayBeLabel(cell.New) && cells[cell.Path].Any(static own => Values.MayBeLabel(own.New)));
    }

    private static bool ReportsParts(Evidence evidence) =>
        (HttpStatusCode)evidence.Trial.First.Status is HttpStatusCode.Created or HttpStatusCode.MultiStatus
        || (evidence.Answer == AnswerKind.OtherText
            && evidence.Expected.Answers.NewsIn(evidence.Trial.First.Answer).Any(static cell => cell.Name != cell.Path));
}
