using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Chooses the work that a finding about one stop names. Call it inside <c>Caller.Unsimulated</c>.</summary>
internal sealed class WorkBlame(OwnCode own, WorkLedger ledger, ObservedStop stop)
{
    private readonly StartedWork[] _alive = ledger.AliveAfter(stop);

    /// <summary>
    /// Returns the work that has not ended after the stop. A loop that awaits a fake of the test, or the worker of a shared queue, cannot
    /// end until that code answers, so it is not blamed. A timer or a read from a socket is preferred, because it is the most certain leak.
    /// </summary>
    public StartedWork? FindEndless(BlockedThreads blocked)
    {
        StartedWork[] foreign = Array.FindAll(_alive, work => !stop.Owner.HasCodeOf(work) && !work.IsFunction());
        return _alive.Where(work => stop.Owner.HasCodeOf(work) && !foreign.Any(other => other.IsAwaitedByAny([work])))
            .Where(work => blocked.StackOf(blocked.Find(work)) is not { } stack || !IsHeldByTest(stack))
            .Where(static work => work.Handle is not Task { Status: TaskStatus.WaitingToRun })
            .Where(static work => AsyncFrame.AwaitedIn(work.Handle) is not Task { IsCompleted: true })
            .MinBy(work => (!IsCertainLeak(work), work.IsAwaitedByAny(_alive)));
    }

    /// <summary>Finds the work for which the pending stop waits. Returns false if the test is to blame, as a blocking fake is.</summary>
    /// <param name="blocked">The other threads.</param>
    /// <param name="awaited">Null if no work is left that could end the wait.</param>
    public bool TryFindAwaited(BlockedThreads blocked, out StartedWork? awaited)
    {
        awaited = null;
        StartedWork[] within = ledger.AliveWithin(stop.Owner);
        if (within.Any(IsOfTest) || blocked.Stacks.Any(IsHeldByTest))
        {
            return false;
        }

        // A timer is never the cause: the stop may dispose it after its wait.
        StartedWork[] roots = [.. _alive.Where(work => !work.IsTimer && stop.Owner.HasCodeOf(work) && !work.IsAwaitedByAny(_alive))];

        // If the stop waits for an event, any of the work may be meant to set it. Work that waits for a signal is preferred, because a
        // doubt may apply to it.
        awaited = Array.Find(roots, IsAwaitedByStop)
            ?? Array.Find(stop.Queued, static work => work.Handle is Task { Status: TaskStatus.Canceled or TaskStatus.WaitingToRun })
            ?? roots.MinBy(work => WorkWait.OfAwait(work, _alive).State is not (WorkState.WaitsForSignal or WorkState.WaitsForPromise));
        if (awaited is not null)
        {
            return true;
        }

        // Work that an exception has ended may have skipped its signal. But the stop may also wait for a call that the test has not
        // awaited, such as a send. Or a handler of the test has used up the time, and has just ended.
        awaited = Array.FindLast(stop.Found, static work => work.Handle is Task { IsCompleted: true, IsCompletedSuccessfully: false });
        return !stop.Found.Any(IsOfTest) && within.All(work => work.IsTimer || work.Call.IsPartOf(stop.Call));
    }

    private bool IsCertainLeak(StartedWork work) => work.IsTimer || WorkWait.OfAwait(work, _alive).State == WorkState.WaitsForPeer;

    // Task.Wait blocks on an event that it registers as a continuation.
    private bool IsAwaitedByStop(StartedWork work) => work.Handle is Task task
        && AsyncStack.ContinuationsOf(task).Prepend(task).Any(next => next == stop.Call.Result || next is ManualResetEventSlim);

    private bool IsHeldByTest(StackTrace stack)
    {
        Type?[] classes = [.. BlockedThreads.MethodsIn(stack).Where(own.Contains).Select(static method => method.DeclaringType)];
        return classes is [var innermost, ..] && IsOfTest(innermost) && classes.Any(stop.Owner.HasCodeOf);
    }

    private bool IsOfTest(StartedWork work) => !work.IsTimer && IsOfTest(work.Code as Type ?? work.Code.DeclaringType);

    // Small samples have their classes and their tests in one module. A fake is then known by the test that has created it.
    private bool IsOfTest(Type? code)
    {
        if (code is null || ledger.Harness is not { Assembly: { } tests } harness || stop.Owner.HasCodeOf(code))
        {
            return false;
        }

        // The base class of a test may come from a shared harness.
        Type type = StartedWork.ClassOf(code);
        if (StartedWork.Inherits(tests.GetType(harness.Class), type))
        {
            return true;
        }

        Module module = tests.ManifestModule;
        bool isOfOtherModule = stop.Owner.IsHost ? stop.Owner.Fakes is not null : stop.Owner.Type.Module != module;
        return type.Module == module && (isOfOtherModule || stop.Owner.Strangers.Any(one => StartedWork.Inherits(one, type)));
    }
}
