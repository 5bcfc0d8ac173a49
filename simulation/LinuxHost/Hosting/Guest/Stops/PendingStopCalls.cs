using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>Gives each pending stop what happens inside it: its arguments, and its waits.</summary>
/// <param name="pending">The live list of the stops that have not ended.</param>
/// <param name="calls">Knows the call for which the current code works.</param>
/// <param name="timeouts">Receives the waits.</param>
internal sealed class PendingStopCalls(List<ObservedStop> pending, OwnerCalls calls, StopTimeouts timeouts)
{
    /// <summary>Whether other runs may repeat the stops of this one.</summary>
    public required bool KeepsArguments { get; init; }

    public void OnCall(HostedThread self, ThreadCall call, object? subject, int milliseconds)
    {
        timeouts.OnCall(self, call, subject, milliseconds);
        if (call is ThreadCall.Switch or ThreadCall.SwitchInPackage || Find(calls.Current) is not { } stop)
        {
            return;
        }

        // The stop of a child that has no work of its own counts as a part of this stop, but its arguments do not.
        bool isDirect = stop.Call == calls.Current;
        switch (call)
        {
            case ThreadCall.MayOnlySignal:
                stop.MayOnlySignal |= isDirect;
                break;
            case ThreadCall.PassArguments when isDirect:
                OnArguments(stop, (object?[])subject!);
                break;
            default:
                timeouts.OnCallOfStop(stop, self, call, subject, milliseconds);
                break;
        }
    }

    /// <summary>Returns the innermost stop that waits for a call.</summary>
    public ObservedStop? Find(OwnerCall? call) =>
        call is { IsPending: true } ? pending.Find(stop => stop.Call == call) ?? Find(call.Caller) : null;

    private void OnArguments(ObservedStop stop, object?[] arguments)
    {
        if (KeepsArguments && !stop.HasArguments)
        {
            stop.Arguments = Caller.Unsimulated(() => new StopArguments(stop.Owner.Target!).TryWrite(arguments));
        }

        stop.OnArguments(arguments);
    }
}
