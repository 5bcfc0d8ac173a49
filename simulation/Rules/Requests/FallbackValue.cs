using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A read has failed, and the request succeeds with a default in place of its result, which it stores or returns. For example, a query
/// fails, and its <c>catch</c> block returns an empty list with status 200. A violation is a warning.
/// </summary>
internal sealed class FallbackValue : RequestRule
{
    public override string Name => "fallback-value";

    public override string Claim => "A read that has failed is not treated as if it had an answer.";

    public override string Predicate => "uses a fallback value";

    public override string Repair => "Distinguish a failed call from an empty answer, and report the failure.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new StoredFailure(), new ToleratedAnswer()];

    public override string FamilyOf(Evidence evidence) => evidence.Fault!.MarksFailure ? "lost" : "ignored";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence is not { IsDirect: false, IsBackground: false, Answer: < AnswerChange.Error, FaultedCall: { } call, Fault: { } fault })
        {
            return null;
        }

        // A flag in the answer may report the failure, but may also merely repeat the default.
        if (fault.MarksFailure && !call.Writes)
        {
            return new Breach(Harm.StoredDefault, fault.HandlerWrites);
        }

        bool isQueryOfDatabase = call.Protocol.IsSql && evidence.Once.IsEmpty;
        bool isRepeated = evidence.CallsAfterFault.Any(later => later.Name == call.Name);
        if (!isQueryOfDatabase || isRepeated || evidence.Answer != AnswerChange.OtherData)
        {
            return null;
        }

        return evidence.Expected.Answers.LacksData(evidence.Trial.First.Answer)
            ? new Breach(Harm.WrongAnswer) { WrongAnswer = "an answer that silently lacks data" }
            : null;
    }
}
