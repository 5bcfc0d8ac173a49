using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// The receiver of a duplicate call may recognize it. For example, an outbox sends a message again after a failure, or a repeated PUT
/// updates a search index again.
/// </summary>
/// <remarks>
/// An outbox can only deliver at least once, because its worker may fail between the call and the mark "sent". A second PUT to the same
/// address usually replaces what the first has stored, as does a POST that updates a search index.
/// </remarks>
internal sealed class ReceiverDeduplicates : Doubt
{
    public override string Name => "receiver-deduplicates";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.Conflict)
        {
            return false;
        }

        return FindCondition(breach, evidence) is not null;
    }

    public override string Condition(Breach breach, Evidence evidence) => FindCondition(breach, evidence)!;

    private static string? FindCondition(Breach breach, Evidence evidence)
    {
        if (evidence.Expected.IsBackground(breach.Difference))
        {
            return "the receiver recognizes duplicates";
        }

        if (breach.Difference.HasOnly(static part => part.Call is { IsIdempotent: true }))
        {
            return "the first call leaves nothing that matters";
        }

        // A PUT often passes its new state on to a search index or a cache, whose API takes a POST.
        bool isOfRepeatedRequest = evidence.Fault is { Missing.IsEmpty: true, Duplicates.IsEmpty: true };
        return isOfRepeatedRequest && !breach.Difference.Has(evidence.Expected.StartsNewWork)
            ? "the second call only replaces what the first has stored"
            : null;
    }
}
