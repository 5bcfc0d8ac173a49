using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Requests.Rules;

internal sealed class LostWork : RequestRule
{
    public override string Name => "lost-work";

    public override string Claim => "Work that has been accepted survives a graceful restart.";

    public override string Predicate => "loses accepted work";

    public override string Repair => "Drain the queue in StopAsync, or store the work before answering and resume it after a start.";

    /// <summary>One worker that leaves work unfinished is one finding, however it is interrupted.</summary>
    public static string CauseOf(Evidence evidence) => $"unfinished {Workers.PlaceOf(evidence)}";

    /// <summary>Tests often give a package or an interface a queue in memory, in place of the durable one.</summary>
    public static Judgement Weigh(Judgement judgement, Evidence evidence)
    {
        RequestOutcome usual = evidence.Expected.Alone;
        string? carrier = LaterWork.WritesOf(usual).FirstOrDefault()?.Dispatcher ?? usual.Fake;
        bool isDoubtful = carrier is not null && !usual.Calls.Any(static call => call.IsDelivery());
        string? clock = evidence.Committed.Rows.IsEmpty ? null : evidence.Trial.FrozenClock;
        judgement = judgement.Unless(clock is not null, $"the work is resumed when {clock}, which the test has frozen, advances");
        return judgement.Unless(isDoubtful, $"{carrier} stores the work durably outside of tests") with
        {
            SharedCause = judgement.SharedCause ?? CauseOf(evidence),
        };
    }

    public override Judgement Check(Evidence evidence) =>
        evidence.Trial.Trial.Kind is RestartTrial ? Weigh(LostWrite.FindMissing(evidence), evidence) : Judgement.Sound;
}
