using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Posix.Causes;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Keeps the trails of a hosted process in its threads and timers.</summary>
internal sealed class HostedTrails(HostedProcess process) : WorkTrails(process.Causes)
{
    public override Trail Current
    {
        get => Self?.Trail ?? Trail.Empty;
        set => Self?.Trail = value;
    }

    private HostedThread? Self => Caller.Process == process ? ThreadControl.Self : null;

    public void OnTimerSet(object timer, int milliseconds) => CoreLibrary.SetStart(
        timer, OnTimerSet(CoreLibrary.StartOf(timer) is { } earlier ? earlier.Stack : process.TimerStacks?.Capture(timer, milliseconds)));

    public void OnTimerFired(object timer) => OnTimerFired(CoreLibrary.StartOf(timer), CoreLibrary.StateOfTimer(timer));

    protected override T Unsimulated<T>(Func<T> call) => Caller.Unsimulated(call);
}
