using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Effects;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class IgnoredFailure : RequestRule
{
    public override string Name => "ignored-failure";

    public override string Claim => "If a request ignores a failed call, its test still passes.";

    public override string Predicate => "reports success but gives wrong data";

    public override string Repair => "Do not ignore the failure of this call: repeat it, or report it to the caller.";

    public override string FamilyOf(Evidence evidence) => "ignored";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence is not { TestFailure: not null, IsBackground: false, Answer: < AnswerKind.Refusal, Fault: not null }
            || evidence.Struck is not { } call
            || evidence.Trial.First.Status != evidence.Expected.Alone.Status
            || !evidence.Fault.Effect.Is(evidence.Once))
        {
            return Judgement.Sound;
        }

        Judgement judgement = call.Protocol.Role == ServerRole.Cache ? JudgeCache(evidence, call)
            : Judgement.Error().Unless(call.Writes || evidence.MayBeOptional, "the failed call is optional");
        return judgement.Unless(evidence.Answer >= AnswerKind.OtherText, "the answer reports the failure");
    }

    // A cache that cannot be read or filled is only slow. One that keeps an old value is wrong.
    private static Judgement JudgeCache(Evidence evidence, ObservedCall call)
    {
        if (call.Removes || (call.Writes && evidence.Once.Has(static part => part.IsUpdate || part.IsDeletion)))
        {
            return Judgement.Error();
        }

        return call.Writes && !evidence.Expected.IsQuery ? Judgement.Warning("the failed call is optional") : Judgement.Sound;
    }
}
