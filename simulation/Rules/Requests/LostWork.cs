using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request was answered with success, the host was restarted gracefully, and a part of the effect never appears. For example, an order
/// waits in a <c>Channel</c>, whose reader ends at SIGTERM.
/// </summary>
internal sealed class LostWork : RequestRule
{
    public override string Name => "lost-work";

    public override string Claim => "Work that has been accepted survives a graceful restart.";

    public override string Assumption => "The missing work is required, and nothing makes up for it later than SimGraph has waited.";

    public override string Predicate => "loses accepted work";

    public override string Repair => "Drain the queue in StopAsync, or store the work before answering and resume it after a start.";

    public override IReadOnlyList<Doubt> Doubts { get; } = SharedDoubts.OfUnfinishedWork;

    /// <summary>One worker that leaves work unfinished is one finding, however it is interrupted.</summary>
    public static string CauseOf(Evidence evidence) => $"unfinished {Workers.PlaceOf(evidence)}";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Kind is not { ReplacesHost: true, KillsHost: false } || LostWrite.FindLoss(evidence) is not { } loss)
        {
            return null;
        }

        return loss with { SharedCause = CauseOf(evidence) };
    }
}
