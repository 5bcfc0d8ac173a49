using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;

namespace SimGraph.Rules.Requests;

/// <summary>
/// A request was answered with success, the host has crashed, and work that existed only in its memory is gone. For example, a queue in
/// memory is drained at a graceful stop, but lost at SIGKILL. A violation is a warning, because many teams accept that loss.
/// </summary>
/// <remarks>Many teams accept that, so the doubt <see cref="AbruptEnd"/> always applies.</remarks>
internal sealed class VolatileWork : RequestRule
{
    public override string Name => "volatile-work";

    public override string Claim => "Work that has been accepted survives a crash.";

    public override string Predicate => "loses work that it keeps in memory";

    public override string Repair => "Store the work before answering, and resume it after a start.";

    public override bool IsOfDesign => true;

    public override Breach? Check(Evidence evidence)
    {
        if (!evidence.Kind.KillsHost || StuckWork.IsStored(evidence))
        {
            return null;
        }

        if (LostWrite.FindLoss(evidence) is not { } loss)
        {
            return null;
        }

        return loss with
        {
            Harm = Harm.Interruption,
            SharedCause = $"volatile {Workers.PlaceOf(evidence)}",
            WiderCause = LostWork.CauseOf(evidence),
        };
    }
}
