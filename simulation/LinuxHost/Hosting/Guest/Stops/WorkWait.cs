using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>What some work waits for, through all the async methods that it awaits. Create it unsimulated.</summary>
/// <param name="Innermost">The innermost of the user's methods.</param>
/// <param name="Chain">The methods from the work inwards.</param>
internal sealed record WorkWait(StartedWork Innermost, AwaitChain Chain)
{
    private const int DepthMax = 64;

    public WorkState State => Chain.Awaited switch
    {
        _ when Innermost.IsTimer => WorkState.WaitsForTime,
        _ when AwaitedOperation.DescriptorOf(Chain.Awaited) is not null => WorkState.WaitsForPeer,
        Task when Members.Read(Chain.Awaited, "_timer", "_dueTime") is uint due =>
            TimeSpan.FromMilliseconds(due) > StopReview.TimeLimit ? WorkState.WaitsForLongTime : WorkState.WaitsForTime,
        Task when Chain.Awaited.GetType().DeclaringType is null && Members.Read(Chain.Awaited, "m_action") is null =>
            WorkState.WaitsForPromise,
        _ => WorkState.WaitsForSignal,
    };

    /// <summary>Says why the stop has not ended the wait, as the end of a sentence; empty if that is unknown.</summary>
    public string Token => Members.Read(Chain.Awaited, "_cancellationToken") switch
    {
        CancellationToken { CanBeCanceled: true, IsCancellationRequested: false } => ", whose token is not cancelled",
        CancellationToken { CanBeCanceled: false } => ", without a token",
        null when Chain.Awaited?.GetType().Name == "DelayPromise" => ", without a token",
        _ => string.Empty,
    };

    /// <param name="work">Any work.</param>
    /// <param name="known">The work among which the methods that it awaits may be.</param>
    public static WorkWait OfAwait(StartedWork work, IReadOnlyList<StartedWork> known)
    {
        (StartedWork innermost, object? holder) = (work, work.Handle);
        List<AsyncFrame> methods = [];
        while (methods.Count < DepthMax && AsyncFrame.In(holder) is [_, ..] frames)
        {
            innermost = known.FirstOrDefault(one => one.Handle == holder) ?? innermost;
            methods.AddRange(Enumerable.Reverse(frames));
            holder = AsyncFrame.AwaitedIn(holder);
        }

        return new WorkWait(innermost, new AwaitChain(methods, methods is [] ? null : holder, Since: default, BlocksThread: false));
    }
}
