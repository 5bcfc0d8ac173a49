// Work that is alive when its stop returns is not yet a defect: a cancelled loop needs a moment to unwind. So this class first lets virtual
// time pass. Then it turns each stop into evidence, which StopJudge ranks.
//
// Work gets five virtual minutes to end, but only ten virtual seconds if it keeps the simulator busy. A service exits right after its host
// has stopped, so a timer that a test would report under the rule late-action is reported under endless-work there. If the stop of a
// service times out and a doubt applies, nothing is reported.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Stops.Judging;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Gives the work of stopped objects time to end, and collects the evidence of each stop.</summary>
internal sealed class StopReview(
    HostedProcess process, OwnCode own, WorkLedger ledger, StopPeers? peers, IReadOnlyList<ObservedStop> stops, Action endStops)
{
    public static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(5);

    private const int StepsMax = 5000;

    private static readonly TimeSpan BusyTimeLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);

    // A stop that began shortly before its run was ended as a hang is not the cause of that hang.
    private static readonly TimeSpan HangTimeMin = TimeSpan.FromSeconds(5);

    private bool _hasWaited;

    /// <summary>Raised before each pause, which is no hang of the test.</summary>
    public event Action? Waiting;

    /// <summary>Whether an early stop has thrown an exception into the work, which may be why the stop then waits in vain.</summary>
    public bool HasHarmedWork { get; set; }

    public bool HasPendingStop => stops.Any(static stop => stop.IsPending);

    /// <summary>Whether more time could change the verdict. Call it on a thread of the program.</summary>
    public bool IsOpen => !stops.Any(static stop => stop is { IsAwaited: true, Activity: not null })
        && stops.Any(stop => stop is { Ended: null } or { IsPending: true } or { Second.IsPending: true }
            || (stop.IsInForce && Caller.Unsimulated(() => ledger.AliveAfter(stop)) is not []));

    private StopMoment? Moment => ledger.Harness?.Moment;

    private World World => process.Machine.World;

    /// <param name="timeMin">The time that passes even if no known work is left.</param>
    public void AwaitWork(TimeSpan timeMin = default)
    {
        (TimeSpan start, long steps) = (World.Now, World.Scheduler.Steps);
        bool HasTime() => World.Now - start < (World.Scheduler.Steps - steps < StepsMax ? TimeLimit : BusyTimeLimit);
        while ((IsOpen || World.Now - start < timeMin) && HasTime())
        {
            Waiting?.Invoke();
            Caller.Threads.Suspend(FirstPause + ((World.Now - start) / 4), () => stops is [.., { Ended: null, IsPending: false }]);
            endStops();
        }

        _hasWaited = IsOpen;
    }

    /// <summary>Returns the findings about the stops, the gravest first. Call it while no thread of the program runs.</summary>
    /// <param name="isStuck">Whether the program has failed or hangs, perhaps because it waits for a stop.</param>
    public IEnumerable<(ObservedStop Stop, StopRuling Ruling)> Rulings(bool isStuck) =>
        from stop in stops.OrderBy(static stop => stop.Owner.IsHost)
        let ruling = StopJudge.Judge(EvidenceOf(stop, isStuck))
        where ruling is not null
        orderby ruling.Order
        select (stop, ruling);

    private StopEvidence EvidenceOf(ObservedStop stop, bool isStuck)
    {
        var text = new WorkDescriptions(process, own, ledger);
        bool hasTestPassed = ledger.Harness is { Moment: null } && !isStuck;
        var evidence = new StopEvidence(stop.Owner.IsHost ? OwnerKind.Host : OwnerKind.Object, stop.Name)
        {
            IsAsynchronous = stop.CanWait,
            OnlySignals = stop.OnlySignals,
            PrecedesDisposal = !stop.IsFinal,
            HasSuccessor = stop.Successor is not null,
            HasUnusedLimit = stop.HasUnusedLimit,
            HasEndedOnlyPart = stop.HasEndedOnlyPart,
            IsTimeoutAccepted = hasTestPassed && stop is { Timeout: not null, ReportsTimeout: true },
            IsTestCutShort = Moment is { Peer: PeerFault.None },
            Peer = Moment?.Peer ?? PeerFault.None,
            Steps = text.StepsOf(stop, peers?.Step),
        };
        if (HasHarmedWork && (stop.IsPending || stop.Timeout is not null))
        {
            return evidence;
        }

        if (stop.Second is { } second)
        {
            return OfOverlap(evidence, stop, second);
        }

        if (stop.IsPending)
        {
            return Hangs(stop, isStuck) ? OfHang(evidence, stop, text) : evidence;
        }

        // A shared object may count its users: after two calls of Start, only the second Stop ends the work. So work may continue if a
        // later call of the same method has ended it.
        bool hasOtherUsers = stop.Successor?.Name == stop.Name;
        bool hadTime = _hasWaited || (isStuck && World.Now - stop.Ended > TimeLimit);
        return WithTimeout(evidence, stop) with
        {
            Active = stop.Activity is var (work, action) && !hasOtherUsers ? text.Of(stop, work, action) : null,
            Remaining = hadTime && stop.IsInForce ? DescribeEndless(stop, text) : null,
        };
    }

    private static StopEvidence WithTimeout(StopEvidence evidence, ObservedStop stop)
    {
        // A stop whose work ends right after it has polled has waited for something else, such as an empty queue.
        if (stop.Timeout is not { } timeout || timeout is { IsOfPolling: true, HasWorkSurvived: false })
        {
            return evidence;
        }

        return evidence with
        {
            Outcome = timeout.Outcome,
            Awaited = timeout.Awaited,
            HasEndedAwaited = timeout.HasEndedWork,
            HasPolled = timeout.IsOfPolling,

            // Work that has ended later has not needed the rest of the test.
            IsTestCutShort = evidence.IsTestCutShort && (timeout.Work?.IsAlive != false || stop.Left.Any(static work => work.IsAlive)),
        };
    }

    private ObservedWork? DescribeEndless(ObservedStop stop, WorkDescriptions text)
    {
        if (ledger.AliveAfter(stop) is [])
        {
            return null;
        }

        BlockedThreads blocked = BlockedThreads.Of(process, ledger.HasLines);
        return new WorkBlame(own, ledger, stop).FindEndless(blocked) is { } work ? text.OfWaiting(stop, work, blocked) : null;
    }

    private StopEvidence OfOverlap(StopEvidence evidence, ObservedStop stop, OwnerCall second)
    {
        if (second.HasFailed || stop.Call.HasFailed)
        {
            return evidence with { Outcome = StopOutcome.FailsInOverlap, Steps = WorkDescriptions.StepsOfOverlap(stop, second) };
        }

        return _hasWaited && second.IsPending != stop.Call.IsPending ? evidence with { Outcome = StopOutcome.HangsInOverlap } : evidence;
    }

    private bool Hangs(ObservedStop stop, bool isStuck)
    {
        bool isExpectedToEnd = Moment switch
        {
            // A test that passes although its stop is pending does not expect that stop to end.
            null => isStuck,
            { Peer: not PeerFault.None } => isStuck || _hasWaited,

            // Without a Wait, the simulator blocks the test at its own stop. That may block the work too, if the test runs on its stack.
            _ => _hasWaited && Moment.Wait is not null && !stop.Owner.IsHost,
        };
        return isExpectedToEnd && (World.Now - stop.Began >= HangTimeMin || process.Races.Deadlocked is not []);
    }

    private StopEvidence OfHang(StopEvidence evidence, ObservedStop stop, WorkDescriptions text)
    {
        BlockedThreads blocked = BlockedThreads.Of(process, ledger.HasLines);
        if (!new WorkBlame(own, ledger, stop).TryFindAwaited(blocked, out StartedWork? awaited))
        {
            return evidence;
        }

        // A service is killed before the time limit of its host has passed.
        bool hasLimit = ledger.Harness is null && stop.Limit.CanBeCanceled;
        return evidence with
        {
            Outcome = hasLimit ? StopOutcome.ReachedLimit : StopOutcome.Hangs,
            Awaited = awaited is null ? null : text.OfWaiting(stop, awaited, blocked),
            Steps = [.. evidence.Steps, text.WaitOf(stop, blocked)],
        };
    }
}
