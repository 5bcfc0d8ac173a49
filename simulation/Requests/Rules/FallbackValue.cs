using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class FallbackValue : RequestRule
{
    public override string Name => "fallback-value";

    public override string Claim => "A read that has failed is not treated as if it had an answer.";

    public override string Predicate => "uses a fallback value";

    public override string Repair => "Distinguish a failed call from an empty answer, and report the failure.";

    public override string FamilyOf(Evidence evidence) => evidence.Fault!.MarksFailure ? "lost" : "ignored";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence is not { IsDirect: false, IsBackground: false, Answer: < AnswerKind.Error, Struck: { } call, Fault: { } fault })
        {
            return Judgement.Sound;
        }

        // A flag in the answer may report the failure, or repeat the fallback.
        if (fault.MarksFailure && !call.Writes)
        {
            return Judgement.Warning("all readers take the stored value as unknown", fault.Notes);
        }

        bool hidesFailure = call.Protocol.HasRows && evidence.Answer == AnswerKind.OtherData && evidence.Once.IsEmpty
            && !evidence.CallsAfterFault.Any(later => later.Name == call.Name)
            && evidence.Expected.Answers.LacksData(evidence.Trial.First.Answer);
        return hidesFailure ? Judgement.Warning("clients accept an answer that silently lacks data") : Judgement.Sound;
    }
}
