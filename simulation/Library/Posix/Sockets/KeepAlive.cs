using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Posix.Sockets;

/// <summary>
/// The keep-alive probes of a TCP connection. A probe that the peer answers has no visible effect, so the timer runs only while a probe
/// would fail. An idle connection therefore costs no events, and does not hide a deadlock.
/// </summary>
internal sealed class KeepAlive(TcpSocket socket, SimulatedConnection connection) : ScheduledEvent
{
    private long _heardAt;
    private int _unanswered;

    private Scheduler Scheduler => socket.Process.Machine.World.Scheduler;

    // A program that has received the end of the stream from a closed peer has nothing more to learn.
    private bool IsNeeded => connection.IsOpen && socket[SocketOption.KeepAlive] != 0
        && (connection.IsPeerOpen ? !connection.IsPeerReachable : !connection.HasEnded);

    /// <summary>Restarts the idle time.</summary>
    public void OnTraffic()
    {
        (_heardAt, _unanswered) = (Scheduler.NowTicks, 0);
        Scheduler.Cancel(this);
        Update();
    }

    /// <summary>Starts or stops the timer after a change of the options or of the connection.</summary>
    public void Update()
    {
        if (!IsNeeded)
        {
            _unanswered = 0;
            Scheduler.Cancel(this);
        }
        else if (_unanswered == 0)
        {
            long idle = TicksOf(SocketOption.KeepAliveIdle);
            long sinceAnswer = (Scheduler.NowTicks - _heardAt) % idle;
            _heardAt = Scheduler.NowTicks - sinceAnswer;
            Scheduler.Cancel(this);
            Scheduler.Schedule(this, idle - sinceAnswer);
        }
    }

    protected internal override void Fire()
    {
        // While bytes are unacknowledged, the retransmission timeout applies instead.
        if (!IsNeeded || connection.Outgoing.IsRetransmitting || (connection.IsPeerReachable && connection.IsPeerClosing))
        {
            OnTraffic();
        }
        else if (connection.IsPeerReachable)
        {
            connection.WasReset("the peer answered a keep-alive probe with a reset");
        }
        else if (((IKernelSocket)socket).UserTimeout is { } limit
            ? _unanswered > 0 && Scheduler.NowTicks - _heardAt >= limit.Ticks
            : _unanswered >= socket[SocketOption.KeepAliveCount])
        {
            connection.HasTimedOut = true;
            connection.WasReset("the peer did not answer the keep-alive probes");
        }
        else
        {
            _unanswered++;
            Scheduler.Schedule(this, TicksOf(SocketOption.KeepAliveInterval));
        }
    }

    private long TicksOf(SocketOption seconds) => Math.Max(1, socket[seconds]) * TimeSpan.TicksPerSecond;
}
