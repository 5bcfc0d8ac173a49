using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// An error handler may cancel what the request has already done, as a saga does. For example, it sends a refund for a charge, or marks a
/// new order as cancelled. SimGraph sees both changes, but not that they cancel each other.
/// </summary>
internal sealed class Compensation : Doubt
{
    public override string Name => "compensation";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm != Harm.Remains)
        {
            return false;
        }

        if (SendsFurtherCall(evidence.Fault!))
        {
            return true;
        }

        // A mark in a row does not take back a call that has now arrived twice.
        return MarksAsCancelled(evidence.Fault!) && !LookupCall.RetryRepeatsChange(evidence);
    }

    public override string Condition(Breach breach, Evidence evidence) => SendsFurtherCall(evidence.Fault!)
        ? "the additional call compensates for the others"
        : "what the error handler has written cancels the other changes";

    private static bool SendsFurtherCall(FaultEvidence fault) => !fault.Unusual.Plus(fault.Duplicates).Calls.IsEmpty;

    private static bool MarksAsCancelled(FaultEvidence fault)
    {
        // A mark returns no money, and restores no row.
        if (!fault.MarksFailure || fault.Regular.Has(static part => part is { Growth: not null } or { IsDeletion: true }))
        {
            return false;
        }

        // A handler that refunds the balance takes the payment for failed, although the bank has received it.
        return !fault.Refunds || fault.Regular.Calls.IsEmpty;
    }
}
