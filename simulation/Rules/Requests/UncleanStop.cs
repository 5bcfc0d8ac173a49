using SimGraph.Rules.Comparison;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Judging;

namespace SimGraph.Rules.Requests;

/// <summary>
/// The graceful stop of a restart breaks a rule for stops. For example, a worker waits without its stopping token, so each deployment waits
/// for the shutdown timeout. The rules for stops decide the severity and the title of the finding.
/// </summary>
/// <remarks><see cref="StopJudge"/> applies those rules.</remarks>
internal sealed class UncleanStop : RequestRule
{
    public override string Name => "unclean-stop";

    public override string Claim => "A graceful stop ends, and leaves nothing running.";

    public override string Assumption => "A graceful stop must end all work of the host in time, although the process exits afterwards.";

    public override string Predicate => "outlives the stop";

    public override string Repair => "Pass the stopping token to every wait, and end or await all timers and tasks in StopAsync.";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Trial.Stop is not { } stop || StopJudge.Judge(stop) is not { } ruling)
        {
            return null;
        }

        // The doubt abrupt-end applies to every interruption.
        return new Breach(ruling.IsError ? Harm.Defect : Harm.Interruption)
        {
            Title = ruling.Title,
            Observation = $"The restart of the host breaks the rule {ruling.Rule.Name} for stops.",
            Repair = ruling.Breach.Repair,
            SharedCause = $"{Name} {ruling.Breach.Work?.Class ?? "Background work"}",
            WiderCause = stop.Outcome == StopOutcome.Returned ? LostWork.CauseOf(evidence) : null,
        };
    }
}
