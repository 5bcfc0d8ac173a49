using SimGraph.Hosting.Requests.Comparison;

namespace SimGraph.Hosting.Requests.Rules;

/// <summary>
/// A graceful stop has waited for some work until its time limit, which is an error. Or it has returned while that work was still running,
/// which the end of the process then cuts off. For example, a worker waits without its stopping token.
/// </summary>
internal sealed class UncleanStop : RequestRule
{
    public override string Name => "unclean-stop";

    public override string Claim => "A graceful stop ends, and leaves nothing running.";

    public override string Predicate => "outlives the stop";

    public override string Repair => "Pass the stopping token to every wait, and end or await all timers and tasks in StopAsync.";

    public override Breach? Check(Evidence evidence)
    {
        if (evidence.Trial.Stop is not { } stop)
        {
            return null;
        }

        string work = stop.Class ?? "Background work";
        var breach = new Breach { Subject = work, SharedCause = $"{Name} {work}" };
        if (stop.HasTimedOut)
        {
            return breach with { Observation = "The stop waits for it until its time limit." };
        }

        return breach with
        {
            Harm = Harm.Interruption,
            Observation = $"{work} runs again after the host has stopped.",
            WiderCause = LostWork.CauseOf(evidence),
        };
    }
}
