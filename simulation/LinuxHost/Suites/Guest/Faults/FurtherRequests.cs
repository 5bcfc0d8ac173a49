using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>
/// Sends the <see cref="FurtherRequest"/> of a trial. A worker may pause after a failure, and a stale entry may expire, so the request is
/// repeated after growing pauses. Its methods block the calling thread.
/// </summary>
internal sealed class FurtherRequests(ObservedProcess process, HeldRequest held, RequestCopies copies)
{
    // With a pause of a minute, these reads cover more than a day.
    private const int SteadyReads = 1600;

    // Each pause is at most this multiple of the one before. So steady reads for that long outlast any fixed expiry that the pauses have
    // met.
    private const int ReadsBeyondExpiry = 40;

    // What outlasts the last of these pauses counts as permanent.
    private static readonly double[] MinutesForWorkers = [1, 4, 15, 40], MinutesForEntries = [0.25, 1, 4, 9, 47, 24 * 60, 31 * 24 * 60];

    private UsualWork Work => field ??= new(new Expectation(held.Plan, partner: null));

    /// <summary>
    /// Returns a second trial that shows, or may show, that a screened trial has ended a worker; null if the host still works.
    /// </summary>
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

        int earlierCalls = process.Calls.Count;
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

        TrialResult suspect = AwaitWork(trial with { Trial = trial.Trial with { FurtherRequest = way } }, earlierCalls, Works);
        return suspect.Further is [.., var last] && Works(last) ? null : suspect;

        bool Works(RequestOutcome further) => Caller.Unsimulated(() => Work.FindLack(trial, further, way) is null);
    }

    /// <summary>Completes a trial in its own run. A replay has no references there, so all requests are sent, whatever they do.</summary>
    public TrialResult AwaitWork(TrialResult trial) =>
        Caller.Unsimulated(() => UsualWork.MayHaveEnded(trial)) ? AwaitWork(trial, process.Calls.Count, static _ => false) : trial;

    /// <summary>Adds a further read as the second outcome of a trial, with its references and its later repetitions.</summary>
    public TrialResult ReadAgain(TrialResult result, ControlHosts controls)
    {
        RequestTrial trial = result.Trial;
        RequestOutcome next = copies.Retry(trial, SenderOf(trial.FurtherRequest));
        result = result with { Second = next };
        int usualQueries = KeptLoads.QueriesOf(result.First).Count(static call => call.Owner == CallOwners.Request);
        bool isFromCache = KeptLoads.QueriesOf(next).Length < usualQueries && Statuses.IsSuccess(next.Status);
        result = isFromCache ? controls.AddReferences(result, next) : result;

        // Screening leaves the wait to the run that confirms it.
        bool awaitsExpiry = held.Confirmation?.Trial is { HasWriter: true, UsesReplica: false };
        if (!awaitsExpiry || result.ControlsOf(ControlKind.NewCaches) is not [var fresh] || next.Answer == fresh.Answer)
        {
            return result;
        }

        TimeSpan period = held.Confirmation!.ReadPeriod;
        List<RequestOutcome> later = period == TimeSpan.Zero
            ? Repeat(trial, MinutesForEntries, process.Calls.Count, read => read.Answer == fresh.Answer)
            : [KeepInUse(trial, next, period)];
        bool hasWaited = copies.Hosts.FindFrozenClock() is null && !copies.HasHostStopped;
        return result with { Later = later, ReadPeriod = period, HasWaited = hasWaited };
    }

    private static int SenderOf(FurtherRequest way) =>
        way is FurtherRequest.InSequence or FurtherRequest.PartnerReads ? CallOwners.Other : CallOwners.Request;

    // A worker may make a call only for its first job, such as one that loads its settings. Only a new process repeats that.
    private TrialResult? LeaveToOwnRun(TrialResult trial)
    {
        RequestOutcome first = held.Plan.References[0].First;
        bool isOfWorker = first.Calls.Where(call => CallMatching.AreSame(call.Name, trial.Trial.Call))
            .Any(call => LaterWork.IsLater(call, first) || (first.HasUnawaitedWork && call.Handler is null));
        FurtherRequest way = isOfWorker && trial.Trial.Kind is CallFailureTrial ? Work.ChooseRequestAfter(trial) : FurtherRequest.None;
        return way == FurtherRequest.None ? null : trial with { Trial = trial.Trial with { FurtherRequest = way } };
    }

    private TrialResult AwaitWork(TrialResult trial, int earlierCalls, Predicate<RequestOutcome> works)
    {
        trial = trial with { FrozenClock = copies.Hosts.FindFrozenClock() };
        List<RequestOutcome> further = Repeat(trial.Trial, MinutesForWorkers, earlierCalls, works);

        // The token of the request may have expired.
        bool hasLasted = further.Count == MinutesForWorkers.Length && !UsualWork.IsRefused(further[^1]);
        return trial with { Further = further, HasWaited = hasLasted && trial.FrozenClock is null };
    }

    private List<RequestOutcome> Repeat(RequestTrial trial, double[] pauseMinutes, int earlierCalls, Predicate<RequestOutcome> isEnough)
    {
        List<RequestOutcome> outcomes = [];
        foreach (double minutes in pauseMinutes.TakeWhile(_ => outcomes is [] || !isEnough(outcomes[^1])))
        {
            held.Background.Skip(TimeSpan.FromMinutes(minutes));
            if (Send(trial, trial.FurtherRequest, earlierCalls) is not { } further)
            {
                break;
            }

            outcomes.Add(further);
        }

        return outcomes;
    }

    /// <summary>Reads steadily until the entry is loaded again or counts as permanent, and returns the outcome of the last read.</summary>
    private RequestOutcome KeepInUse(RequestTrial trial, RequestOutcome stale, TimeSpan period)
    {
        int readsOfDay = (int)Math.Ceiling(CacheEvidence.Permanence / period);
        int reads = readsOfDay is > ReadsBeyondExpiry and <= SteadyReads ? readsOfDay : ReadsBeyondExpiry;
        process.Servers.During(() =>
        {
            bool hasLoaded = false;
            for (int read = 0; read < reads && !hasLoaded; read++)
            {
                process.Servers.Pause();
                held.Background.Jump(period);
                process.Calls.Begin();
                hasLoaded = copies.SendCopy() != stale.Status
                    || KeptLoads.QueriesOf(stale with { Calls = process.Calls.Calls }).Length > KeptLoads.QueriesOf(stale).Length;
            }
        });
        return copies.Complete(trial, CallOwners.Request);
    }

    /// <summary>Returns null if nothing more can be observed.</summary>
    private RequestOutcome? Send(RequestTrial trial, FurtherRequest way, int earlierCalls)
    {
        if (copies.HasHostStopped || (way == FurtherRequest.AfterRestore && !process.Rows.Restore()))
        {
            return null;
        }

        RequestOutcome outcome = copies.Complete(trial, SenderOf(way));
        return outcome.HasHostStopped ? null : outcome with { Calls = [.. process.Calls.Calls.Skip(earlierCalls)] };
    }
}
