using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>
/// A second request runs between two calls of the first. For example, both read 100 free seats before either writes 99. The second
/// request is a copy, or a request of another route that changes the same rows.
/// </summary>
internal sealed class OverlapTrial : HeldCallTrial
{
    public override string Name => "Overlap";

    public override bool NeedsOpenRequest => true;

    public override bool IsSharedByRoutes => false;

    // The code between two calls may use shared memory, which no call shows. So the request is held at each call, even if that has
    // nothing in common with those of the second request. All further orders are derived from these.
    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        // Without its unique indexes and transactions, a fake database would show conflicts that the real one prevents.
        if (selection.Usual.LacksGuard)
        {
            return [];
        }

        List<RequestTrial> atCalls = selection.AtCalls(this, selection.IsAwaited);

        // A single statement can read and write too, so the second request also runs between its execution and its commit.
        atCalls.AddRange(selection.AtCalls(this, call => call.HasImplicitCommit && selection.IsAwaited(call))
            .Select(static trial => trial with { Part = CallPart.Commit }));
        return
            from partner in selection.SecondRequests
            from trial in atCalls
            select trial with { Partner = partner };
    }

    public override void Disturb(IHeldCall held)
    {
        if (held.Trial.Hold == LongHold.Lease)
        {
            held.Sleep(held.LongHoldTime);
        }

        held.SendSecondRequest();
        if (held.Trial.Hold == LongHold.Period)
        {
            held.Sleep(held.LongHoldTime);
        }
    }

    public override string Condition(ObservedCall? call, string? partner) =>
        partner is null ? "two copies overlap" : $"it overlaps with {partner}";

    public override string Story(RequestTrial trial, ObservedCall call)
    {
        string held = TrialText.ActorOf(trial, trial.Owner), second = TrialText.ActorOf(trial, trial.SecondOwner);
        return trial switch
        {
            _ when call.Owner != trial.Owner => $"a call of {second} is delayed, and {held} continues",
            { Part: CallPart.Commit } => $"the statement has not yet committed, and {second} begins",
            { Part: CallPart.Answer } => $"the answer is delayed, and {second} begins",
            _ => $"a call of {held} is delayed, and {second} begins",
        };
    }
}
