using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

internal sealed partial class SimulatedConnection
{
    /// <summary>If a handshake was under way it has failed: its place in the backlog is free.</summary>
    private void ForgetHandshake()
    {
        SimulatedListener? listener = _listener;
        EndHandshake();
        listener?.EndHandshake();
    }

    private void EndHandshake()
    {
        _listener = null;
        if (_handshakeTimer is not null)
        {
            _network.World.Scheduler.Cancel(_handshakeTimer);
            _handshakeTimer = null;
        }
    }

    private sealed class HandshakeTimer(SimulatedConnection end) : ScheduledEvent
    {
        /// <summary>The peer is not heard of any more: the kernel forgets it without a word.</summary>
        protected internal override void Fire() => end.Close(State.Vanished);
    }
}
