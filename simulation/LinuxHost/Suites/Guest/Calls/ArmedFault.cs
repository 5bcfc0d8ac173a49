using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>The fault of a trial, which waits for its call. See <see cref="CallWatch.Arm"/>.</summary>
internal sealed class ArmedFault
{
    private readonly Action _stopWaiting;
    private Action? _end;

    public ArmedFault(CallInjector injector, FaultTrigger trigger, Fault fault)
    {
        _stopWaiting = Caller.Unsimulated((trigger with { Fired = OnFired }).Arm);

        void OnFired()
        {
            if (injector.Sending!.MaySuffer(fault.Kind))
            {
                _end = injector.Player.Inject(fault);
                Injected?.Invoke(injector.Sending);
            }
        }
    }

    /// <summary>Receives the call on its own thread, before it is sent.</summary>
    public Action<RunningCall>? Injected { get; set; }

    public bool IsInjected => _end is not null;

    /// <summary>Ends the fault. A held call continues, and a later call gets no fault.</summary>
    public void Release()
    {
        _stopWaiting();
        _end?.Invoke();
    }
}
