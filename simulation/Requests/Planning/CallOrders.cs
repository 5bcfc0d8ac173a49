using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Planning;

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
/// <summary>Derives the orders of two requests' calls with up to two switches.</summary>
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
        Footprint[] awaited = [.. Footprint.Of(partner, CallOwners.Other).Where(one => !LaterWork.IsLater(one.Call, partner))];
        return HoldPartner(overlap with { IsOfPartner = true }, awaited, Footprint.Of(request, CallOwners.Request));
    }

    /// <summary>Returns the orders that follow from an executed one.</summary>
    public static IEnumerable<RequestTrial> After(TrialResult result)
    {
        RequestTrial trial = result.Trial;
        if (!result.IsInjected || !IsOrder(trial))
        {
            return [];
        }

        Footprint[] first = Footprint.Of(result.First, trial.Owner), second = Footprint.Of(result.First, trial.SecondOwner);
        int held = Array.FindIndex(first, IsHeld);
        if (held < 0)
        {
            return [];
        }

        // A second actor that waits for a lock of the first cannot be held at any later call.
        Footprint[] overtaking = [.. second.TakeWhile(one => !IsHeld(one) && one.Call.Step <= first[held].Call.ReleaseStep)];
        if (trial.SecondSwitch is not null)
        {
            return second.Any(IsHeld) ? HoldSecond(trial, first, held, overtaking) : [];
        }

        return HoldSecond(trial, first, held, overtaking).Concat(trial.IsOfPartner ? HoldPartner(trial, first[..held], second) : []);
    }

    /// <summary>Whether a trial is one of the orders of two requests on one host.</summary>
    public static bool IsOrder(RequestTrial trial) => trial is
    {
        Kind: OverlapTrial, IsBackground: false, UsesReplica: false, Part: CallPart.Request, Hold: LongHold.None,
        FurtherRequest: FurtherRequest.None, State: null or { Kind: not StateKind.BeforeStart },
    };

    private static bool IsHeld(Footprint one) => one.Call.Fault is not null;

    private static IEnumerable<RequestTrial> HoldPartner(RequestTrial overlap, Footprint[] partner, Footprint[] request)
    {
        // A switch before the first call gives a sequence, unless the partner has already cleared a cache in memory.
        int index = LastSwitch(partner, request);
        if (index > 0 || (index == 0 && overlap.ChecksCache))
        {
            yield return overlap with { Call = partner[index].Call.Name, Occurrence = OccurrenceOf(partner, index) };
        }
    }

    private static IEnumerable<RequestTrial> HoldSecond(RequestTrial overlap, Footprint[] first, int held, Footprint[] second)
    {
        int index = LastSwitch(second, first[held..]);
        Footprint[] start = second[..Math.Max(0, index)];
        if (first[held].ConflictsWith(start) && first[..held].Any(one => one.ConflictsWith(start)))
        {
            yield return overlap with { SecondSwitch = new(second[index].Call.Name, OccurrenceOf(second, index)) };
        }
    }

    /// <summary>Returns the index of the last call at which a hold lets the rivals overtake a conflicting call, or -1.</summary>
    private static int LastSwitch(Footprint[] calls, Footprint[] rivals)
    {
        int index = Array.FindLastIndex(calls, one => one.ConflictsWith(rivals));
        while (index >= 0 && !CanBeHeld(index))
        {
            index--;
        }

        return index;

        bool CanBeHeld(int at) =>
            calls[at].Call.Faults.Contains(MachineFaultKind.Hold) && OccurrenceOf(calls, at) < CheckLimits.LoopRounds.Max;
    }

    private static int OccurrenceOf(Footprint[] calls, int index) =>
        calls.Take(index).Count(one => one.Call.Name == calls[index].Call.Name);
}
