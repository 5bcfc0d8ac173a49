using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A call was only slow, and a library then reports that one of its objects is in use or disposed. For example, a handler does not await
/// <c>SaveChangesAsync</c>, so its next query on the same <c>DbContext</c> throws. If the application's own timeout ends the call, that is
/// no violation.
/// </summary>
internal sealed class SlowCall : RequestRule
{
    public override string Name => "slow-call";

    public override string Claim => "A call that is only slow causes no failure.";

    public override string Assumption => "The request must not fail with this exception when a call is slow.";

    public override string Predicate => "fails";

    public override string Repair =>
        "Await each operation before its DbContext or connection is used again or disposed, or give each task its own.";

    public static string CauseOf(RequestError? exception) => $"slow-call {exception?.Signature}";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence is not { Kind: DelayTrial, IsBackground: false, Expected.Repeats: true })
        {
            return null;
        }

        RequestError? misuse = evidence.Trial.First.Errors.FirstOrDefault(static error => error.IsInvalidUse);
        return misuse is null ? null : new Breach { Exception = misuse, SharedCause = CauseOf(misuse) };
    }
}
