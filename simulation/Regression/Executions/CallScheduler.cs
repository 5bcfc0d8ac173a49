using SimGraph.Regression.Ownership;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Regression.Executions;

// The next call gets its permit only when every actor is at rest: it waits for a permit, it has responded, or the server says that it waits
// for a lock. So the order of the calls does not depend on the speed of the machine.
//
// A lock in memory, such as a SemaphoreSlim, looks like any other wait. Only a timeout can end that, and the order then counts as not
// checked. The timeout counts only the ticks in which the actor has no running thread and no running call, so a slow machine does not
// shorten it.

/// <summary>Lets the actors of one execution make their calls one at a time. Its methods block.</summary>
internal sealed class CallScheduler(ActorGroup group, SavedState state) : IDisposable
{
    private const int TickMilliseconds = 10, KnownLockTicks = 3, LockTicks = 100, HangTicks = 3000;
    private const int CallsMax = 5000, LastCallMilliseconds = 5000;

    private readonly List<RequestActor> _actors = [];
    private readonly List<ActorCall> _calls = [];

    public IReadOnlyList<ObservedCall> Calls => _calls.ConvertAll(static call => call.Observed);

    /// <summary>Whether an actor has waited for something that the server does not know, while the other was held.</summary>
    public bool HasTimedOut { get; private set; }

    /// <summary>Whether a call was refused, because the rows of its database are not saved.</summary>
    public bool HasUnknownDatabase { get; private set; }

    public RequestActor Add(int owner)
    {
        _actors.Add(new RequestActor(owner, group, state));
        return _actors[^1];
    }

    /// <summary>Lets an actor run up to a call, and gives that its fault. Returns false if the actor ends or is blocked first.</summary>
    /// <param name="actor">The actor.</param>
    /// <param name="position">Null to let it run as far as it can.</param>
    /// <param name="fault">The fault. It takes effect in <see cref="Finish"/>.</param>
    /// <param name="callsMax">Ends the turn of an actor that polls the database until the other has finished.</param>
    public bool RunUntil(RequestActor actor, CallPosition? position, MachineFaultKind? fault, int callsMax = CallsMax)
    {
        for (int sent = 0, occurrence = 0; sent < callsMax && NextCall(actor) is { } call; sent++)
        {
            bool isSelected = position is var (name, wanted) && CallMatching.AreSame(name, call.Observed.Name) && occurrence++ == wanted;
            if (isSelected && call.Observed.Faults.Contains(fault!.Value))
            {
                call.Observed = call.Observed with { Fault = fault };
                return true;
            }

            Permit(call);
        }

        // The turn must not end inside a transaction of SQLite.
        while (NextCall(actor) is { Observed.Faults: [] } call)
        {
            Permit(call);
        }

        return false;
    }

    /// <summary>Lets all actors end. The one that has begun first has priority.</summary>
    public void Finish()
    {
        while (NextCall([.. _actors]) is { } call)
        {
            Permit(call);
        }

        _actors.ForEach(static actor => actor.End());
    }

    public void Dispose()
    {
        _actors.ForEach(static actor => actor.End());
        _actors.ForEach(static actor => actor.RollBackLeakedTransactions());

        // A call that such a transaction has blocked must not write after the rows are restored.
        group.WaitUntil(() => _actors.SelectMany(static one => one.Running).All(static call => call.IsExecuted), LastCallMilliseconds);
    }

    private ActorCall? NextCall(params RequestActor[] candidates)
    {
        AwaitRest();
        if (Array.Find(candidates, IsHeld) is not { Next: { } call })
        {
            return null;
        }

        if (!_calls.Contains(call))
        {
            _calls.Add(call);
            call.Observed = call.Observed with { Step = _calls.Count };
        }

        return _calls.Count <= CallsMax ? call : throw new TimeoutException($"has not ended after {CallsMax} database calls");
    }

    private void Permit(ActorCall call)
    {
        if (call.Observed.Fault == MachineFaultKind.Hold)
        {
            call.Observed = call.Observed with { ReleaseStep = _calls.Count };
        }

        bool isSaved = state.Covers(call.Call);
        HasUnknownDatabase |= !isSaved;
        group.Change(() => call.Permit.SetResult(isSaved ? call.Observed.Fault : MachineFaultKind.TransientError));
    }

    private void AwaitRest()
    {
        int idleTicks = 0;
        for (int ticks = 0; !ComeToRest(); ticks++)
        {
            (RequestActor[] busy, bool isOneHeld) = group.Read(() => (_actors.Where(IsBusy).ToArray(), _actors.Exists(IsHeld)));
            bool?[] locks = [.. busy.SelectMany(static actor => actor.Running).Select(WaitsForLock)];
            bool isWorking = locks.Contains(false) || busy.Any(static actor => actor.IsWorking) || ThreadPool.PendingWorkItemCount > 0;
            idleTicks += isWorking ? 0 : 1;

            // The lock that has caused one timeout usually lasts for several calls of its owner, so further timeouts are shorter.
            int idleTicksMax = (HasTimedOut ? KnownLockTicks : LockTicks) + (2 * group.UsualIdleTicks);
            bool timesOut = isOneHeld && (idleTicks > idleTicksMax || ticks > (HasTimedOut ? LockTicks : HangTicks));
            HasTimedOut |= timesOut;
            if (timesOut || (isOneHeld && locks.Contains(true)))
            {
                return;
            }

            if (ticks > HangTicks)
            {
                throw new TimeoutException($"has made no progress for {HangTicks * TickMilliseconds / 1000} s");
            }
        }

        bool isUndisturbed = _calls.TrueForAll(static call => call.Observed.Fault is null);
        group.UsualIdleTicks = Math.Max(group.UsualIdleTicks, isUndisturbed ? idleTicks : 0);
    }

    /// <summary>Waits for at most about one tick.</summary>
    private bool ComeToRest()
    {
        if (!group.WaitUntil(() => !_actors.Exists(IsBusy), TickMilliseconds))
        {
            return false;
        }

        // A task that a handler has started and not awaited may still be in the queue of the thread pool.
        if (_actors.Exists(static actor => actor.IsDone))
        {
            Task.Run(static () => { }).Wait();
        }

        return group.Read(() => !_actors.Exists(IsBusy));
    }

    /// <summary>Returns null if its server cannot tell.</summary>
    private bool? WaitsForLock(ActorCall call) => call.Session is { } session ? state.DatabaseOf(call.Call)?.WaitsForLock(session) : null;

    private static bool IsHeld(RequestActor actor) => actor.Next is not null;

    private static bool IsBusy(RequestActor actor) => !IsHeld(actor) && !actor.IsDone;
}
