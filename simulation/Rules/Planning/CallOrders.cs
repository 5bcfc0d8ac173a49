using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Planning;

// Two actors A and B have an order (i, j) for each pair of switches: A runs up to its call i, B runs up to its call j, A finishes, and B
// finishes. Most of these orders differ only in calls that commute, and so have the same outcome. This class lists the others by dynamic
// partial-order reduction: each executed order yields the next one, because only an execution shows which calls the actors make in it.
//
// An order is left out if it is equivalent to one with a later switch, or with fewer switches:
//
//   B[j] commutes with the rest of A       (i, j) is like (i, j + 1)
//   A[i] commutes with the start of B      (i, j) is like (i + 1, j)
//   the two starts commute                 (i, j) is like the order in which B begins, and is held at j
//
// CallOrderProperties compares the outcomes of the remaining orders with those of all orders.
/// <summary>Derives the orders of two actors' calls with up to two switches.</summary>
internal static class CallOrders
{
    /// <summary>
    /// Returns the order in which the partner begins, and is held as late as that makes a difference; none if it never does.
    /// </summary>
    /// <param name="overlap">An overlap with that partner.</param>
    /// <param name="partner">An execution of the partner alone.</param>
    /// <param name="request">An execution of the request after it.</param>
    public static IEnumerable<RequestTrial> WithPartnerFirst(RequestTrial overlap, RequestOutcome partner, RequestOutcome request)
    {
        var first = new ActorCalls(partner, call => call.Owner == CallOwners.Other && !LaterWork.IsLater(call, partner));
        var second = new ActorCalls(request, static call => call.Owner == CallOwners.Request);
        return HoldFirst(overlap with { IsOfPartner = true }, first, first.All.Length, second);
    }

    /// <summary>Returns the orders that follow from an executed one.</summary>
    public static IEnumerable<RequestTrial> After(TrialResult result)
    {
        if (result is not { IsInjected: true, IsVoid: false, Trial: { IsOrder: true } trial }
            || result.First.Calls.FirstOrDefault(call => call.Fault is not null && IsOfFirstOwner(call, trial)) is not { } held)
        {
            return [];
        }

        var first = new ActorCalls(result.First, call => IsOfFirstOwner(call, trial) && (!trial.IsBackground || call.Worker == held.Worker))
        {
            IsStart = trial.IsOfTwoStarts,
        };
        var second = new ActorCalls(result.First, call => IsOfSecondActor(call, trial, held))
        {
            IsStart = trial is { IsOfTwoStarts: true } or { Kind: DelayTrial, UsesReplica: true },
        };
        if (trial.SecondSwitch is not null)
        {
            return second.Held < 0 ? [] : HoldSecond(trial, first, second);
        }

        // The test's own request is held at each of its calls anyway.
        bool isHeldEverywhere = trial is { HasTwoLocalRequests: true, IsOfPartner: false };
        return HoldSecond(trial, first, second).Concat(isHeldEverywhere ? [] : HoldFirst(trial, first, first.Held, second));
    }

    private static bool IsOfFirstOwner(ObservedCall call, RequestTrial trial) => call.Owner == trial.Owner && !call.IsOfReplica;

    // A worker is always running, so it counts as the second actor only from the held call on.
    private static bool IsOfSecondActor(ObservedCall call, RequestTrial trial, ObservedCall held) =>
        (call.Owner, call.IsOfReplica) == (trial.SecondOwner, trial.UsesReplica)
            && (call.Owner != CallOwners.Background || call.Step > held.Step);

    private static IEnumerable<RequestTrial> HoldFirst(RequestTrial order, ActorCalls first, int count, ActorCalls second)
    {
        // A switch before the first call gives a sequence. It is needed if the actor has already cleared a cache in memory, and
        // if there is no other way to let the second actor begin.
        int index = first.LastSwitch(count, second.All);
        if (index > 0 || (index == 0 && (order.EndsWithRead || !EitherBegins(order))))
        {
            (string call, int occurrence) = first.PositionOf(index);
            yield return order with { Call = call, Occurrence = occurrence };
        }
    }

    private static IEnumerable<RequestTrial> HoldSecond(RequestTrial order, ActorCalls first, ActorCalls second)
    {
        // If the second actor waits for a lock of the first, it reaches no later call at which it could be held.
        Footprint held = first.All[first.Held];
        int overtaking = second.All.TakeWhile(one => one.Call.Fault is null && one.Call.Step <= held.Call.ReleaseStep).Count();
        int index = second.LastSwitch(overtaking, first.All[first.Held..]);
        Footprint[] start = second.All[..Math.Max(0, index)];
        bool startsCommute = !first.All[..first.Held].Any(one => one.ConflictsWith(start));
        if (held.ConflictsWith(start) && !(startsCommute && EitherBegins(order)))
        {
            yield return order with { SecondSwitch = second.PositionOf(index) };
        }
    }

    /// <summary>Whether both are requests, both starts, or both workers. Then other trials let the second one begin.</summary>
    private static bool EitherBegins(RequestTrial order) => order.IsBackground == (order.SecondOwner == CallOwners.Background);
}
