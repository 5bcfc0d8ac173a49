// NetMQ has no handshake timeout. Its monitor reports each accepted connection, but not whether the handshake completed, so this is
// inferred from the number of bytes that the kernel has received: a complete handshake needs at least a greeting and the shortest READY
// command. That count is read only on Linux; elsewhere, only PeerLimit bounds such peers.

using AsyncIO;
using NetMQ;

namespace SimGraph.ZeroMq;

/// <summary>Closes accepted connections whose peer has not completed the handshake in time. On the owner thread only.</summary>
internal sealed class HandshakeTimeout
{
    private const int GreetingBytes = 64;
    private const int ReadyBytesMin = 27;

    private List<AcceptedSocket> _accepted = [];
    private List<AcceptedSocket> _due = [];

    /// <param name="timeout">The timeout. A peer gets at least this long, and at most twice as long.</param>
    public HandshakeTimeout(TimeSpan timeout)
    {
        Timer = new NetMQTimer(timeout) { Enable = false };
        Timer.Elapsed += (_, _) => CloseDue();
    }

    /// <summary>Must be polled by the owner thread.</summary>
    public NetMQTimer Timer { get; }

    /// <summary>Starts the timeout for a new connection.</summary>
    public void Accepted(AsyncSocket connection)
    {
        if (OperatingSystem.IsLinux())
        {
            _accepted.Add(new AcceptedSocket(connection));
            if (!Timer.Enable)
            {
                Timer.EnableAndReset();
            }
        }
    }

    private void CloseDue()
    {
        foreach (AcceptedSocket socket in _due)
        {
            if (socket.CountReceived() < GreetingBytes + ReadyBytesMin)
            {
                socket.Disconnect();
            }
        }

        (_due, _accepted) = (_accepted, []);
        Timer.Enable = _due.Count > 0;
    }
}
