using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Doubts;

/// <summary>
/// The receiver of a duplicate call may recognize it. An outbox can only deliver at least once, because its worker may fail between the
/// call and the mark "sent". And a second PUT to the same address usually replaces what the first has stored.
/// </summary>
internal sealed class ReceiverDeduplicates : Doubt
{
    public override string Name => "receiver-deduplicates";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.Conflict)
        {
            return false;
        }

        return IsSentByWorker(breach, evidence) || breach.Difference.HasOnly(static part => part.Call is { IsIdempotent: true });
    }

    public override string Condition(Breach breach, Evidence evidence) =>
        IsSentByWorker(breach, evidence) ? "the receiver recognizes duplicates" : "the first call leaves nothing that matters";

    private static bool IsSentByWorker(Breach breach, Evidence evidence) => evidence.Expected.IsBackground(breach.Difference);
}
