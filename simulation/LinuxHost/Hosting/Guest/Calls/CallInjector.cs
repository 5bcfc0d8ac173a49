// The trigger of a call's fault acts within the send and takes no step, which lets the trials of tests and the sweeps of systems share it.
//
// A transient error has the same consequences as on the real server. PostgresConversation and MySqlXa reproduce them.

using SimGraph.Hosting.Model.Faults;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Calls;

/// <summary>Reports the calls of a run to the triggers of faults, and gives the player's faults to those calls.</summary>
internal sealed class CallInjector(FaultPlayer player)
{
    private readonly List<Func<RunningCall, bool>> _waiting = [];

    public FaultPlayer Player => player;

    /// <summary>The call whose event is being reported; null at all other times.</summary>
    public RunningCall? Sending { get; private set; }

    /// <summary>
    /// Returns the action that ends the fault. During the event of a call, that call gets the fault. Otherwise it waits for the next
    /// call from or to the machine at which it is possible.
    /// </summary>
    public Action Begin(Fault fault, Machine machine)
    {
        RunningCall? faulted = Sending;
        if (faulted is not null)
        {
            faulted.Suffer(fault);
            return faulted.Release;
        }

        Func<RunningCall, bool> injects = TryInject;
        _waiting.Add(injects);
        return () =>
        {
            _waiting.Remove(injects);
            faulted?.Release();
        };

        bool TryInject(RunningCall call)
        {
            if ((call.Client == machine || call.Server == machine) && call.Call.Faults.Contains(fault.Kind))
            {
                faulted = call;
                call.Suffer(fault);
            }

            return faulted is not null;
        }
    }

    /// <summary>Chooses the fault of a call, before its first byte is sent.</summary>
    public void Offer(RunningCall call)
    {
        Sending = call;
        call.Client.World.Trace.Triggers.Report(call.Client, CallEvent.Name);
        Sending = null;
        if (call is { Fault: null, Server: not null } && _waiting.FindIndex(injects => injects(call)) is >= 0 and var index)
        {
            _waiting.RemoveAt(index);
        }
    }
}
