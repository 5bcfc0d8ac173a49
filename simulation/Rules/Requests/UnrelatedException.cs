using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A fault has caused a programming error that no execution without it has. For example, a lookup returns null after a timeout, and its
/// caller throws a <c>NullReferenceException</c>.
/// </summary>
internal sealed class UnrelatedException : RequestRule
{
    public override string Name => "unrelated-exception";

    public override string Claim => "A fault causes no programming error, such as a null reference.";

    public override string Assumption => "This exception is not an accepted way to report a failure or a conflict.";

    public override string Predicate => "throws an unrelated exception";

    public override string Repair => "Let the original error propagate, or handle the missing result.";

    public override string FamilyOf(Evidence evidence) => "exception";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Errors.Where(static error => error.IsUnrelated).FirstOrDefault(IsNew) is not { } unrelated)
        {
            return null;
        }

        return new Breach
        {
            Subject = evidence.IsBackground ? "Background work" : null,
            Exception = unrelated,
            Repair = evidence.Kind switch
            {
                CallFailureTrial or TimeoutTrial or CancellationTrial => null,
                OverlapTrial => "The other request changes a row between two calls. Answer with 404 or 409 if a result is missing.",
                _ => "No call has failed. Make the code that throws handle this data and this order of events.",
            },
            SharedCause = $"{FamilyOf(evidence)} {unrelated.Signature}",
        };

        bool IsNew(RequestError error) => !evidence.Expected.Includes(usual => usual.Errors.Any(one => one.Signature == error.Signature));
    }
}
