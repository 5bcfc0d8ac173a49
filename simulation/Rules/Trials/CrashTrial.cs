using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>The host ends at once between two commits, and a new one starts. No catch or finally block runs.</summary>
internal sealed class CrashTrial : HeldCallTrial
{
    public override string Name => "Crash";

    public override bool ReplacesHost => true;

    public override bool KillsHost => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        List<RequestTrial> trials = [];
        if (selection.LaterWrites is not [])
        {
            // Right after the answer, before the background work has begun.
            trials.Add(new RequestTrial(this));
        }

        IReadOnlyList<ObservedCall> calls = selection.Usual.Calls;
        trials.AddRange(selection.AtCalls(this, call => Transactions.FollowsCommit(call, calls)));

        // A consumer may have acknowledged its message before its first write.
        bool consumes = calls.Any(static call => call.IsDelivery());
        trials.AddRange(selection.AtStepsOfWorkers(this, call => consumes || Transactions.FollowsCommit(call, calls)));
        return trials;
    }

    public override void OnCall(IHeldCall held) => held.KillHost();

    public override void Disturb(IHeldCall held) => held.ReplaceHost();

    public override string Condition(ObservedCall? call, string? partner) => "the host crashes";

    public override string Story(RequestTrial trial, ObservedCall call) => "the host crashes, and a new one starts";
}
