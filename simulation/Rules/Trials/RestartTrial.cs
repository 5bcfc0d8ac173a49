using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Trials;

/// <summary>The host is stopped gracefully, and a new one starts, as in a deployment. A queue in memory may lose its items.</summary>
internal class RestartTrial : HeldCallTrial
{
    public override string Name => "Restart";

    public override bool ReplacesHost => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        List<RequestTrial> trials = [];
        if (selection.LaterWrites is not [])
        {
            // Right after the answer, before the background work has begun.
            trials.Add(new RequestTrial(this));
        }

        IReadOnlyList<ObservedCall> calls = selection.Usual.Calls;
        trials.AddRange(selection.AtCalls(this, call => Transactions.FollowsCommit(call, calls) || MayOutlastAnswer(call, selection)));
        trials.AddRange(selection.AtStepsOfWorkers(this, static call => !Transactions.IsOpenInSqlite(call)));
        return trials;
    }

    public override void Disturb(IHeldCall held)
    {
        held.StopHost();
        held.ReplaceHost();
    }

    public override string Condition(ObservedCall? call, string? partner) => "the host is restarted gracefully";

    public override string Story(RequestTrial trial, ObservedCall call) => "the host is stopped, and a new one starts";

    // A stop waits for requests, but not for a task that a request has started and forgotten. Only a delay shows which of the two it is.
    private static bool MayOutlastAnswer(ObservedCall call, TrialSelection selection)
    {
        if (!Transactions.Changes(call) || Transactions.IsOpenInSqlite(call))
        {
            return false;
        }

        bool isKnownToBeAwaited = selection.Earlier.Where(result => result.Trial.Call == call.Name)
            .Any(static result => result is { Trial.Kind: DelayTrial, AnswersEarly: false });
        return !isKnownToBeAwaited || selection.LaterWrites is not [];
    }
}
