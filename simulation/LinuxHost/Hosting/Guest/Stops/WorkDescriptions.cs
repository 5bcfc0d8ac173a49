using System.Diagnostics;
using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Describes a stop and its work as steps with source lines. Call it inside <c>Caller.Unsimulated</c>.</summary>
internal sealed class WorkDescriptions(HostedProcess process, OwnCode own, WorkLedger ledger)
{
    private TimeSpan Now => process.Machine.World.Now;

    public static StopStep[] StepsOfOverlap(ObservedStop stop, OwnerCall second)
    {
        Exception? failure = (second.Result?.Exception ?? stop.Call.Result?.Exception)?.InnerException;
        string thrown = failure is null ? "an exception" : TestFailureText.Of(failure).Message;
        return [new(stop.Began, $"{stop.Call.Method} is called twice, and throws {thrown}", Place: null)];
    }

    public StopStep[] StepsOf(ObservedStop stop, StopStep? peerFault)
    {
        string method = stop.Call.Method;
        string? moved = ledger.Harness?.Moment is { Wait: not null } ? ", earlier than in the test" : null;
        string ending = stop.HasTimedOut ? "times out" : stop.Call.HasFailed ? "throws an exception" : "returns";
        StopStep?[] all =
        [
            peerFault,
            new(stop.Began, $"{method} is called{moved}", PlaceIn(stop.Stack)),
            stop.Timeout?.Step,
            stop is { Ended: { } end, IsPending: false } ? new(end, $"{method} {ending}", null) : null,
        ];
        return [.. all.OfType<StopStep>()];
    }

    /// <summary>Returns the step of a stop that has not ended.</summary>
    public StopStep WaitOf(ObservedStop stop, BlockedThreads blocked)
    {
        string? place = stop.Call.Result is { } task ? AwaitOf(task) : PlaceIn(blocked.StackOf(stop.Thread));
        return new StopStep(Now, $"{stop.Call.Method} has not returned", place);
    }

    /// <param name="stop">The stop that should have ended the work.</param>
    /// <param name="work">The work.</param>
    /// <param name="last">What the work has done after the stop, or waits for.</param>
    public ObservedWork Of(ObservedStop stop, StartedWork work, StopStep last)
    {
        string starter = work.Call switch
        {
            { Method: ".ctor" } => "the constructor",
            { IsOfHost: true, Method: "ProcessRequestAsync" } => "a request",
            _ => work.Call.Method,
        };
        return new ObservedWork(work.Name)
        {
            Class = work.ClassName,
            Child = work.Call.Origin?.Owner is { } child && child != stop.Owner ? StartedWork.NameOf(child.Type) : null,
            IsTimer = work.IsTimer,
            Steps = [new(work.At, $"{starter} starts {work.Name}", PlaceIn(work.Stack)), last with { IsOfWork = true }],
        };
    }

    /// <summary>Describes work that has not ended, and the reason.</summary>
    public ObservedWork OfWaiting(ObservedStop stop, StartedWork work, BlockedThreads blocked)
    {
        (WorkState state, string text, string? place) = WaitOf(stop, work, blocked);
        return Of(stop, work, new StopStep(Now, text, place)) with { State = state };
    }

    /// <summary>Returns the line at which an async method waits; null unless the run collects stacks for a report.</summary>
    public string? AwaitOf(object task)
    {
        using var source = new AwaitLines(process.Command.Program);
        return ledger.HasLines && AsyncFrame.In(task) is [var frame] && source.Find(frame) is var (file, line)
            ? $"{Path.GetFileName(file)}:{line}"
            : null;
    }

    /// <param name="stack">Null unless the run is described.</param>
    /// <param name="owner">If it is given, only a line of its code counts.</param>
    public string? PlaceIn(StackTrace? stack, WorkOwner? owner = null)
    {
        IEnumerable<StackFrame> frames =
            from frame in stack?.GetFrames() ?? []
            where frame.GetFileLineNumber() > 0 && own.Contains(frame.GetMethod())
            where owner is null || owner.HasCodeOf(frame.GetMethod()!.DeclaringType)
            select frame;
        return frames.FirstOrDefault() is { } first ? $"{Path.GetFileName(first.GetFileName())}:{first.GetFileLineNumber()}" : null;
    }

    private (WorkState State, string Text, string? Place) WaitOf(ObservedStop stop, StartedWork work, BlockedThreads blocked)
    {
        if (work.IsTimer)
        {
            return (WorkState.WaitsForTime, $"{work.Name} is still set", null);
        }

        if (work.Handle is Task { Status: TaskStatus.WaitingToRun })
        {
            return (WorkState.IsQueued, $"{work.Name} is still queued on its TaskScheduler", null);
        }

        if (work.Handle is Task { IsCompleted: true } ended)
        {
            return ended.IsCanceled && stop.Queued.Contains(work)
                ? (WorkState.NeverBegan, $"{work.Name} has never run, because its token was cancelled first", null)
                : (WorkState.HasFailed, $"{work.Name} has {(ended.IsCanceled ? "been cancelled" : "failed")}", null);
        }

        if (blocked.Find(work) is { } thread)
        {
            WorkState state = thread.IsInManagedWait ? WorkState.WaitsForSignal : WorkState.WaitsForPeer;
            StackTrace stack = blocked.StackOf(thread)!;
            MethodBase called = BlockedThreads.MethodsIn(stack).TakeWhile(method => !own.Contains(method)).Last();
            string name = called.DeclaringType is null ? called.Name : StartedWork.NameOf(called, "task");
            return (state, $"{work.Name} is still blocked in {name}", PlaceIn(stack));
        }

        WorkWait wait = WorkWait.OfAwait(work, ledger.AliveAfter(stop));
        if (wait.Chain.Awaited is null)
        {
            return (WorkState.WaitsForSignal, $"{work.Name} still runs", null);
        }

        string operation = AwaitedOperation.Of(wait.Chain, process, isInnermostOwn: true).Text;
        return (wait.State, $"{wait.Innermost.Name} still waits for {operation}{wait.Token}", AwaitOf(wait.Innermost.Handle));
    }
}
