// If the process runs out of file descriptors, an exception on NetMQ's accepting thread terminates the process, and NetMQ has no option to
// prevent that. So the peers of a socket are counted here, and at the limit its ports are closed and reopened. That drops every connection,
// and legitimate peers reconnect by themselves.

using AsyncIO;
using NetMQ;
using NetMQ.Monitoring;

namespace SimGraph.ZeroMq;

/// <summary>Limits the connections that a socket has accepted. On the owner thread only.</summary>
internal sealed class PeerLimit : IDisposable
{
    /// <summary>NetMQ closes a port on its own thread, a few milliseconds after the request.</summary>
    private static readonly TimeSpan ReopenInterval = TimeSpan.FromMilliseconds(10);

    private readonly NetMQSocket _socket;
    private readonly NetMQMonitor _monitor;
    private readonly int _peersMax;
    private readonly List<string> _bound = [];
    private readonly Queue<string> _closed = new();
    private readonly NetMqLoop _loop;
    private readonly NetMQTimer _reopening = new(ReopenInterval) { Enable = false };
    private readonly HandshakeTimeout _handshakes;
    private readonly SendBacklog? _backlog;
    private int _peers;

    public PeerLimit(NetMqLoop loop, NetMQSocket socket, int peersMax, TimeSpan handshakeTimeout, SendBacklog? backlog)
    {
        _loop = loop;
        _socket = socket;
        _peersMax = peersMax;
        _backlog = OperatingSystem.IsWindows() ? null : backlog;
        _monitor = new NetMQMonitor(socket, $"inproc://peers-{Guid.NewGuid():N}", SocketEvents.Accepted | SocketEvents.Disconnected);
        _handshakes = new HandshakeTimeout(handshakeTimeout);
        _monitor.Accepted += (_, accepted) => Accepted(accepted.Socket);
        _monitor.Disconnected += (_, ended) => Disconnected(ended.Socket);
        _reopening.Elapsed += (_, _) => Reopen();
        loop.Add(_monitor, _reopening, _handshakes.Timer);
    }

    /// <summary>Records an endpoint on which the socket now accepts connections.</summary>
    public void Bound(string endpoint) => _bound.Add(endpoint);

    public void Dispose()
    {
        _loop.Remove(_monitor, _reopening, _handshakes.Timer);
    }

    private void Accepted(AsyncSocket? connection)
    {
        if (connection is not null && _backlog is not null)
        {
            var accepted = new AcceptedSocket(connection);
            _backlog.Add(connection, accepted.IsFull, accepted.Disconnect);
        }

        if (++_peers <= _peersMax)
        {
            if (connection is not null)
            {
                _handshakes.Accepted(connection);
            }

            return;
        }

        _peers = 0;
        _backlog?.Clear();
        foreach (string endpoint in _bound)
        {
            _socket.Unbind(endpoint);
            _closed.Enqueue(endpoint);
        }

        _bound.Clear();
        _reopening.EnableAndReset();
    }

    private void Disconnected(AsyncSocket? connection)
    {
        _peers--;
        if (connection is not null)
        {
            _backlog?.Remove(connection);
        }
    }

    private void Reopen()
    {
        try
        {
            while (_closed.TryPeek(out string? endpoint))
            {
                _socket.Bind(endpoint);
                _bound.Add(_closed.Dequeue());
            }

            _reopening.Enable = false;
        }
        catch (AddressAlreadyInUseException)
        {
            // The port is not closed yet; the timer retries.
        }
    }
}
