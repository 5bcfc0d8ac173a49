using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request has ignored a failed call, and its rows are as usual, but the test's own assertions then fail. That finds damage in places
/// that SimGraph does not compare. For example, a price changes, but its removal from the cache fails silently, so the test reads the old
/// price.
/// </summary>
internal sealed class IgnoredFailure : RequestRule
{
    public override string Name => "ignored-failure";

    public override string Claim => "If a request ignores a failed call, its test still passes.";

    public override string Predicate => "reports success but gives wrong data";

    public override string Repair => "Do not ignore the failure of this call: repeat it, or report it to the caller.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new OptionalCall(), new ReportedFailure()];

    public override string FamilyOf(Evidence evidence) => "ignored";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence is not { TestFailure: not null, IsBackground: false, Answer: < AnswerChange.Refusal, FaultedCall: { } call })
        {
            return null;
        }

        // Otherwise another rule explains why the test fails.
        bool looksAsUsual = evidence.Trial.First.Status == evidence.Expected.Alone.Status
            && evidence.Fault?.Regular.Is(evidence.Once) == true;
        if (!looksAsUsual)
        {
            return null;
        }

        if (call.Protocol.Role != ServerRole.Cache)
        {
            return new Breach(Harm.IgnoredCall);
        }

        bool outdatesEntries = evidence.Once.Has(static part => part is { IsUpdate: true } or { IsDeletion: true });
        if (call.Removes || (call.Writes && outdatesEntries))
        {
            return new Breach(Harm.StaleEntry);
        }

        // A cache that cannot be read, or that a query cannot fill, is only slow.
        return call.Writes && !evidence.Expected.IsQuery ? new Breach(Harm.IgnoredCall) : null;
    }
}
