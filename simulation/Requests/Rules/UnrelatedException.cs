using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class UnrelatedException : RequestRule
{
    public override string Name => "unrelated-exception";

    public override string Claim => "A failed call causes no programming error, such as a null reference.";

    public override string Predicate => "throws an unrelated exception";

    public override string Repair => "Let the original error propagate, or handle the missing result.";

    public override string FamilyOf(Evidence evidence) => "exception";

    public override Judgement Check(Evidence evidence)
    {
        RequestError? unrelated = evidence.Errors.FirstOrDefault(error =>
            error.IsUnrelated && !evidence.Expected.Includes(usual => usual.Errors.Any(one => one.Signature == error.Signature)));
        return unrelated is null ? Judgement.Sound
            : Judgement.Error() with { Exception = unrelated, SharedCause = $"{FamilyOf(evidence)} {unrelated.Signature}" };
    }
}
