using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Interception.Races.Detection;

// The pools and caches of a web framework order two requests by accident, which hides their races from the detector. So the copies advance
// in step: the first to reach a write waits there for the other. Timers and other background work wait in the same way for a further copy.


namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Sends copies of a request at the same time, for the race detector. It blocks the calling thread.</summary>
internal sealed class SimultaneousCopies(ObservedProcess process, Func<int, Task<WebAnswer>> send) : IRaceGuide
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);
    private static readonly TimeSpan MeetingTime = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan HoldTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BackgroundTime = TimeSpan.FromMinutes(61);

    private readonly TestObjects _ofTests = new(process.Hosted.OwnCode, process.Hosted.Detector!.CreatedByTests);
    private readonly SharedLocations _shared = new(NotedGaps.Add);
    private readonly Dictionary<int, Task<WebAnswer>> _copies = [];
    private readonly Dictionary<string, int> _arrivals = new(StringComparer.Ordinal);
    private readonly HashSet<string> _visited = new(StringComparer.Ordinal);
    private readonly List<string> _heldSites = [];

    // A pool lends the same DbContext to one pair after the other.
    private SharedLocations _contextsOfPair = new(NotedGaps.Add);
    private (int First, int Second) _pair;
    private int _missedMeetings;
    private bool _isHolding;
    private bool _sharesContext;

    private bool AreBothRunning => IsRunning(_pair.First) && IsRunning(_pair.Second);

    private bool HaveBothEnded => !IsRunning(_pair.First) && !IsRunning(_pair.Second);

    public TrialResult Execute(RequestTrial trial)
    {
        process.Hosted.Detector!.Guide = this;
        SendPair(CallOwners.Request, CallOwners.Other);

        // The second pair shares the entries that the first has added to caches.
        if (HaveBothEnded && !_sharesContext && process.Session.IsInTest)
        {
            SendPair(process.Requests.NewOwner(), process.Requests.NewOwner());
        }

        long firstStep = process.World.Scheduler.Steps;
        MeetBackgroundWork(
            () => !_shared.Exist || !CheckLimits.BackgroundSteps.Allows(process.World.Scheduler.Steps - firstStep + 1, NotedGaps.Add),
            BackgroundTime);

#pragma warning disable VSTHRD002 // The tasks have completed.
        int[] statuses = [.. _copies.Values.Where(static copy => copy.IsCompletedSuccessfully).Select(static copy => copy.Result.Status)];
#pragma warning restore VSTHRD002
        var best = new RequestOutcome(statuses.FirstOrDefault(Statuses.IsSuccess, RequestOutcome.Threw));
        return new TrialResult(trial, best) { IsInjected = !_sharesContext };
    }

    public Action? Reach(PendingAccess access)
    {
        // A timer inherits the owner of the copy that has created it, and outlives that copy.
        int owner = process.Calls.Owner.Value;
        if (!IsRunning(owner))
        {
            return HoldForFurtherCopy(access);
        }

        _visited.Add(access.Site!);
        _ = _shared.Add(access, owner);
        if (!AreBothRunning)
        {
            return null;
        }

        _sharesContext |= access.IsCall && UnsafeObjects.IsDbContext(access.Owner) && _contextsOfPair.Add(access, owner);
        return access.Writes || access.InvertsLockOrder ? MeetOtherCopy(access.Site!) : null;
    }

    public bool HasVisited(string site) => _visited.Contains(site);

    public void OnUseByTest(object subject) => _ofTests.Add(subject);

    // Tests often register one DbContext for all requests, which then share its entities too.
    public bool Blames(object? owner) => !_sharesContext && (owner is null || !Caller.Unsimulated(() => _ofTests.Contains(owner)));

    private bool IsRunning(int owner) => _copies.TryGetValue(owner, out Task<WebAnswer>? copy) && !copy.IsCompleted;

    private void Send(int owner) => _copies[owner] = send(owner);

    private void SendPair(int first, int second)
    {
        _pair = (first, second);
        _contextsOfPair = new(NotedGaps.Add);
        _arrivals.Clear();
        Send(first);
        Send(second);
        MeetBackgroundWork(() => HaveBothEnded, TimeLimit);
    }

    private Action? MeetOtherCopy(string site)
    {
        _arrivals[site] = _arrivals.GetValueOrDefault(site) + 1;
        if (_arrivals[site] > 1 || !CheckLimits.MissedMeetings.Allows(_missedMeetings + 1, NotedGaps.Add))
        {
            return null;
        }

        return () =>
        {
            Caller.Threads.Suspend(MeetingTime, () => _arrivals.GetValueOrDefault(site) > 1);
            _missedMeetings += _arrivals.GetValueOrDefault(site) > 1 ? 0 : 1;
        };
    }

    private Action? HoldForFurtherCopy(PendingAccess access)
    {
        if (_isHolding || !_shared.MayConflictWith(access) || _heldSites.Contains(access.Site!))
        {
            return null;
        }

        // A field gives at most a warning, so half of the holds are reserved for collections and locks.
        int reserved = access.IsCall || access.InvertsLockOrder ? 0 : CheckLimits.HeldAccesses.Max / 2;
        if (!CheckLimits.HeldAccesses.Allows(reserved + _heldSites.Count + 1, NotedGaps.Add))
        {
            return null;
        }

        return () =>
        {
            _heldSites.Add(access.Site!);
            _isHolding = true;
            Caller.Threads.Suspend(TimeLimit, () => !_isHolding);
        };
    }

    private void MeetBackgroundWork(Func<bool> isOver, TimeSpan limit)
    {
        TimeSpan end = process.World.Now + limit;
        while ((_isHolding || !isOver()) && process.World.Now < end && process.Session.IsInTest)
        {
            process.Wait(() => _isHolding || isOver() || !process.Session.IsInTest, end - process.World.Now);
            if (_isHolding)
            {
                int further = process.Requests.NewOwner();
                Send(further);
                process.Wait(() => !IsRunning(further), HoldTime);
                _isHolding = false;
                process.Wait(() => _isHolding, MeetingTime);
            }
        }
    }
}
