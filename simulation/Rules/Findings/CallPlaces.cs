using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace;

namespace SimGraph.Rules.Findings;

// The innermost line of a call is often in a repository that all calls share, and says little. The line that a reader needs is the step:
// the debit and the credit of a transfer both come from Db.cs:20, but from lines 13 and 14 of Transfers.cs. A frame is a step if its method
// makes another call of the same request from another line.
/// <summary>Selects the frames that locate a call.</summary>
/// <param name="calls">All calls of a trial.</param>
internal sealed class CallPlaces(IReadOnlyList<ObservedCall> calls)
{
    private readonly ILookup<(int Owner, string Method), SourceFrame> _frames = calls
        .SelectMany(StackOf, static (call, frame) => (call.Owner, Frame: frame)).Distinct()
        .ToLookup(static one => (one.Owner, one.Frame.Method), static one => one.Frame);

    /// <summary>The call at which a finding is reported: the one with the fault, or else the first write.</summary>
    public ObservedCall? Deciding => calls.Where(static call => call.Source is not null)
        .MinBy(static call => (call.Fault is null, !call.Writes));

    /// <summary>Returns up to three frames, innermost first: that of the call, one of its callers, and the route's handler.</summary>
    public SourceFrame[] FramesOf(ObservedCall call)
    {
        SourceFrame[] stack = StackOf(call);
        SourceFrame? caller = StepOf(call);
        if (caller is null || caller == stack[0])
        {
            caller = Array.Find(stack, frame => frame == call.OuterSource) ?? stack.ElementAtOrDefault(1);
        }

        SourceFrame?[] shown = [stack.FirstOrDefault(), caller, call.Handler];
        return [.. stack.Where(frame => shown.Contains(frame)).DistinctBy(static frame => frame.Place)];
    }

    /// <summary>Returns the frame that a repair most likely changes; null without symbols.</summary>
    public SourceFrame? MainFrameOf(ObservedCall call) => StepOf(call) ?? FramesOf(call).Take(2).LastOrDefault();

    /// <summary>Such as <c>Db.cs:20 ← Transfers.cs:14</c>.</summary>
    public string TextOf(ObservedCall call) => string.Join(" ← ", FramesOf(call).Select(static frame => frame.Place));

    // The frames beyond the handler belong to middleware, which is the same for all routes.
    private static SourceFrame[] StackOf(ObservedCall call)
    {
        SourceFrame[] frames = [.. call.Stack.Where(static frame => frame.File is not null)];
        int handler = Array.IndexOf(frames, call.Handler);
        return handler < 0 ? frames : frames[..(handler + 1)];
    }

    private SourceFrame? StepOf(ObservedCall call) =>
        Array.Find(StackOf(call), frame => _frames[(call.Owner, frame.Method)].Except(StackOf(call)).Any());
}
