using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Requests.Comparison;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>
/// Sends requests without faults after a trial, which show whether its workers still run: see <see cref="UsualWork"/>. A worker may pause
/// after a failure, so they continue for an hour. Its methods block the calling thread.
/// </summary>
internal sealed class FurtherRequests(RequestRun run, RequestCopies copies)
{
    private static readonly int[] SkippedMinutes = [1, 4, 15, 40];

    private UsualWork Work => field ??= new(new Expectation(run.Plan with { References = [.. run.References] }, partner: null));

    /// <summary>Returns a second trial that shows a standstill after a screened one, or may show it; null if the host works.</summary>
    public TrialResult? FindStandstill(TrialResult trial)
    {
        if (!trial.IsInjected)
        {
            return Caller.Unsimulated(() => LeaveToOwnRun(trial));
        }

        FurtherRequest way = Caller.Unsimulated(() => UsualWork.MayHaveEnded(trial) ? Work.ChooseRequestAfter(trial) : default);
        if (way == FurtherRequest.None)
        {
            return null;
        }

        int earlierCalls = run.Calls.Count;
        RequestOutcome? next = Send(trial.Trial, way, earlierCalls);

        // The unfinished job of the trial may refuse a second one.
        if (way == FurtherRequest.InSequence && next is not null && UsualWork.IsRefused(next))
        {
            way = FurtherRequest.AfterRestore;
            next = Send(trial.Trial, way, earlierCalls);
        }

        if (next is null || Works(next))
        {
            return null;
        }

        TrialResult suspect = Repeat(trial with { Trial = trial.Trial with { FurtherRequest = way } }, earlierCalls, Works);
        return suspect.Further is [.., var last] && Works(last) ? null : suspect;

        bool Works(RequestOutcome further) => Caller.Unsimulated(() => Work.FindLack(trial, further, way) is null);
    }

    /// <summary>Completes a trial in its own run. A replay has no references there, so all requests are sent, whatever they do.</summary>
    public TrialResult Complete(TrialResult trial) =>
        Caller.Unsimulated(() => UsualWork.MayHaveEnded(trial)) ? Repeat(trial, run.Calls.Count, static _ => false) : trial;

    // A worker may make a call only for its first job, such as one that loads its settings. Only a new process repeats that.
    private TrialResult? LeaveToOwnRun(TrialResult trial)
    {
        RequestOutcome first = run.References[0].First;
        bool isOfWorker = first.Calls.Where(call => call.Name == trial.Trial.Call)
            .Any(call => LaterWork.IsLater(call, first) || (first.HasUnawaitedWork && call.Handler is null));
        FurtherRequest way = isOfWorker && trial.Trial.Kind is CallFailureTrial ? Work.ChooseRequestAfter(trial) : FurtherRequest.None;
        return way == FurtherRequest.None ? null : trial with { Trial = trial.Trial with { FurtherRequest = way } };
    }

    private TrialResult Repeat(TrialResult trial, int earlierCalls, Predicate<RequestOutcome> isEnough)
    {
        trial = trial with { FrozenClock = copies.Hosts.FindFrozenClock() };
        foreach (int minutes in SkippedMinutes)
        {
            copies.Background.Skip(TimeSpan.FromMinutes(minutes));
            if (Send(trial.Trial, trial.Trial.FurtherRequest, earlierCalls) is not { } further)
            {
                return trial;
            }

            trial = trial with { Further = [.. trial.Further, further] };
            if (isEnough(further))
            {
                return trial;
            }
        }

        // The token of the request may have expired.
        return trial with { HasWaited = trial.FrozenClock is null && !UsualWork.IsRefused(trial.Further[^1]) };
    }

    /// <summary>Returns null if nothing more can be observed.</summary>
    private RequestOutcome? Send(RequestTrial trial, FurtherRequest way, int earlierCalls)
    {
        if (copies.HasHostStopped || (way == FurtherRequest.AfterRestore && !run.Rows.Restore()))
        {
            return null;
        }

        RequestOutcome outcome = copies.Complete(trial, way == FurtherRequest.InSequence ? CallOwners.Other : CallOwners.Request);
        return outcome.HasHostStopped ? null : outcome with { Calls = [.. run.Calls.Calls.Skip(earlierCalls)] };
    }
}
