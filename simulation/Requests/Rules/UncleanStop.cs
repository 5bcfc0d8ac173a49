using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class UncleanStop : RequestRule
{
    public override string Name => "unclean-stop";

    public override string Claim => "A graceful stop ends, and leaves nothing running.";

    public override string Predicate => "outlives the stop";

    public override string Repair => "Pass the stopping token to every wait, and end or await all timers and tasks in StopAsync.";

    public override Judgement Check(Evidence evidence)
    {
        if (evidence.Trial.Stop is not { } stop)
        {
            return Judgement.Sound;
        }

        string work = stop.Class ?? "Background work";
        return Judgement.Error().Unless(!stop.HasTimedOut, "the process may exit in the middle of that work") with
        {
            Subject = work,
            Observation = stop.HasTimedOut ? "The stop waits for it until its time limit."
                : $"{work} runs again after the host has stopped.",
            SharedCause = $"{Name} {work}",
            WiderCause = stop.HasTimedOut ? null : LostWork.CauseOf(evidence),
        };
    }
}
