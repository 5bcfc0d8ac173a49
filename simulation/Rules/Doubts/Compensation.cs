using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// An error handler may cancel what the request has already done, as a saga does. For example, it sends a refund for a charge, or marks a
/// new order as cancelled.
/// </summary>
/// <remarks>SimGraph sees both changes, but not that they cancel each other.</remarks>
internal sealed class Compensation : Doubt
{
    public override string Name => "compensation";

    public override bool AppliesTo(Breach breach, Evidence evidence) => breach.Harm == Harm.Remains && FindCondition(evidence) is not null;

    public override string Condition(Breach breach, Evidence evidence) => FindCondition(evidence)!;

    private static string? FindCondition(Evidence evidence)
    {
        FaultEvidence fault = evidence.Fault!;
        if (!fault.Unusual.Plus(fault.Duplicates).Calls.IsEmpty)
        {
            return "the additional call compensates for the others";
        }

        // Marking a row as failed or cancelled cannot undo a change of an amount, such as a balance, or the deletion of a row.
        if (fault.Regular.Has(static part => part is { Growth: not null } or { IsDeletion: true }))
        {
            return null;
        }

        // Such a mark does not undo a call to another service either. But if each attempt has its own row and its own idempotency key, a
        // later reconciliation can find the call of the failed attempt.
        if (LookupCall.ChangesSentAgainByRetry(evidence) is { IsEmpty: false } sentAgain)
        {
            Effect ofFailedAttempt = evidence.Committed.Where(part => sentAgain.At(part).Any());
            bool hasOwnRow = fault.MarksFailure || fault.LeavesUnfinishedRow();
            return hasOwnRow && ofFailedAttempt.HasOnly(part => HasStoredKey(part.Call!, evidence))
                ? "a reconciliation undoes the call of the failed attempt, which its row and its key identify"
                : null;
        }

        // A handler that refunds the balance assumes that the payment has failed, although the bank has received it.
        bool refundsArrivedCall = fault.Refunds && !fault.Regular.Calls.IsEmpty;
        return fault.MarksFailure && !refundsArrivedCall ? "what the error handler has written cancels the other changes" : null;
    }

    // A stored value must distinguish the attempt from its retry, as 17 does in "payment-17". The 1 in "user-1-<random>" is in both keys.
    private static bool HasStoredKey(ObservedCall call, Evidence evidence)
    {
        // The key of a PUT is only its address.
        if (call is not { IsIdempotent: false, IdempotencyKey: { } key })
        {
            return false;
        }

        string[] otherKeys =
            [.. evidence.Trial.Second!.Effects.Select(static other => other.IdempotencyKey).OfType<string>().Except([key])];
        return evidence.Committed.Rows.Parts
            .SelectMany(static row => row.Cells.Select(static cell => cell.New).Append(row.Row!.Key)).OfType<string>()
            .Where(value => IsMadeFrom(key, value))
            .Any(value => !otherKeys.Any(other => IsMadeFrom(other, value)));
    }

    // A GUID may be stored with dashes, and sent without them.
    private static bool IsMadeFrom(string key, string value)
    {
        const int UniqueLengthMin = 8;
        if (WithoutDashes(value).Length < UniqueLengthMin)
        {
            return key.Split('-', '_', ':', '/').Contains(value);
        }

        return WithoutDashes(key).Contains(WithoutDashes(value), StringComparison.OrdinalIgnoreCase);
    }

    private static string WithoutDashes(string text) => text.Replace("-", string.Empty, StringComparison.Ordinal);
}
