using SimGraph.Hosting.Model.Effects;

namespace SimGraph.Hosting.Model.Judging.Rules;

internal sealed class StoredFallback : RequestRule
{
    public override string Name => "stored-fallback";

    public override string Claim => "A read that has failed is not stored as if it had an answer.";

    public override string Predicate => "stores a fallback value";

    public override string Repair => "Distinguish a failed call from an empty answer: report the failure, and keep the old value.";

    public override string FamilyOf(Evidence evidence) => "lost";

    // A flag in the answer may report a failure, or repeat the fallback.
    public override Judgement Check(Evidence evidence) =>
        evidence is { IsDirect: false, IsBackground: false, Struck.Writes: false, Answer: < AnswerKind.Error, Fault.MarksFailure: true }
            ? Judgement.Warning("all readers take that value as unknown", evidence.Fault.Notes)
            : Judgement.Sound;
}
