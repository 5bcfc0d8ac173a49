using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Driver.Tests.Requests;

/// <summary>Selects the frames that locate a call. The line in a shared method, such as a repository, does not suffice.</summary>
/// <param name="calls">All calls of a trial.</param>
internal sealed class CallPlaces(IReadOnlyList<ObservedCall> calls)
{
    private readonly ILookup<(int Owner, string Method), string> _frames = calls
        .SelectMany(StackOf, static (call, frame) => (call.Owner, Frame: frame)).Distinct()
        .ToLookup(static one => (one.Owner, MethodOf(one.Frame)), static one => one.Frame);

    /// <summary>The call at which a finding is reported: the one with the fault, or else the first write.</summary>
    public ObservedCall? Deciding => calls.Where(static call => call.Source is not null)
        .MinBy(static call => (call.Fault is null, !call.Writes));

    /// <summary>Returns up to three frames, innermost first: that of the call, one of its callers, and the route's handler.</summary>
    public string[] FramesOf(ObservedCall call)
    {
        string[] stack = StackOf(call);
        string? caller = StepOf(call) is { } step && step != stack[0] ? step
            : Array.Find(stack, frame => PlaceOf(frame) == call.OuterSource) ?? stack.ElementAtOrDefault(1);
        return [.. stack.Where((frame, index) => index == 0 || frame == caller || frame == call.Handler).DistinctBy(PlaceOf)];
    }

    /// <summary>Returns the frame that a repair most likely changes; null without symbols.</summary>
    public string? MainFrameOf(ObservedCall call) => StepOf(call) ?? FramesOf(call).Take(2).LastOrDefault();

    /// <summary>Such as <c>Db.cs:20 ← Transfers.cs:14</c>.</summary>
    public string TextOf(ObservedCall call) => string.Join(" ← ", FramesOf(call).Select(PlaceOf).DefaultIfEmpty(call.Source));

    private static string[] StackOf(ObservedCall call)
    {
        string[] frames = Array.FindAll(call.Stack?.Split('\n') ?? [], static frame => frame.Contains(" (", StringComparison.Ordinal));
        return Array.IndexOf(frames, call.Handler) is >= 0 and var handler ? frames[..(handler + 1)] : frames;
    }

    private static string MethodOf(string frame) => frame.Split(" (", 2)[0];

    private static string PlaceOf(string frame) => frame.Split(" (", 2)[1][..^1];

    // The innermost method that makes another call of the same request from another line.
    private string? StepOf(ObservedCall call) =>
        Array.Find(StackOf(call), frame => _frames[(call.Owner, MethodOf(frame))].Except(StackOf(call)).Any());
}
