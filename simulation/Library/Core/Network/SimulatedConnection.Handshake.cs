using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

internal sealed partial class SimulatedConnection
{
    /// <summary>Abandons any handshake in progress, which frees its slot in the backlog.</summary>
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
        /// <summary>The handshake has timed out: the kernel silently drops the connection.</summary>
        protected internal override void Fire() => end.Close(State.Vanished);
    }
}
