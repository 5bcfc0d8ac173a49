using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.Trials;

/// <summary>
/// A second request runs between two calls of the first. For example, both read 100 free seats before either writes 99. The second
/// request is a copy, or a request of another route that changes the rows which the first one uses.
/// </summary>
internal sealed class OverlapTrial : HeldCallTrial
{
    public override string Name => "Overlap";

    public override bool NeedsOpenRequest => true;

    public override bool IsSharedByRoutes => false;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection) =>
        selection.OverlappingPairs.SelectMany(pair => FirstSwitches(selection, pair).Select(pair.AsActorsOf));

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

    // The code between two calls may use shared memory, which no call shows. So the request is held at each call, even if that has
    // nothing in common with those of the second request. All further orders are derived from these.
    private IEnumerable<RequestTrial> FirstSwitches(TrialSelection selection, ActorPair pair)
    {
        // A cached result can become stale only after the query that has loaded it.
        ObservedCall[] calls =
            [.. selection.Usual.CallsOf(CallOwners.Request).Where(call => selection.IsAwaited(call) && FollowsLoad(call))];

        // A host shares its connection to a cache, so only a partner on another host can get between two of its commands.
        ObservedCall[] laterCommands =
            pair.KeptLoad is null ? [] : [.. calls.Where(static call => call.Protocol.Role == ServerRole.Cache).Skip(1)];
        return
        [
            // Storing the result in memory needs no call.
            .. At(CallPart.Answer, call => call == pair.KeptLoad),
            .. At(CallPart.Request, call => calls.Contains(call)),

            // A single statement can read and write too, so the second request also runs between its execution and its commit.
            .. At(CallPart.Commit, call => call.HasImplicitCommit && calls.Contains(call)),
            .. At(CallPart.Request, call => laterCommands.Contains(call)).Select(static trial => trial with { UsesReplica = true }),
        ];

        bool FollowsLoad(ObservedCall call) => pair.KeptLoad is not { } load || call.Step > load.Step;

        IEnumerable<RequestTrial> At(CallPart part, Predicate<ObservedCall> matches) =>
            selection.AtCalls(this, matches).Select(trial => trial with { Part = part });
    }
}
