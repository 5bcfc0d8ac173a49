// Each direction of a connection is a mailbox of byte blocks. A write is delivered immediately; Coyote chooses when it is observed, because
// each call yields once before it takes effect.

using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;

namespace SimGraph.Coyote.Platform;

/// <summary>An in-memory network shared by all machines of a scenario. Thread-safe.</summary>
internal sealed class CoyoteNetwork : INetwork
{
    private const int BacklogMax = 16;
    private readonly object _gate = new();
    private readonly SortedDictionary<string, Listener> _listeners = new(StringComparer.Ordinal);
    private readonly List<CoyoteConnection> _connections = [];

    /// <summary>Connection ends that have not been disposed.</summary>
    internal int OpenConnections
    {
        get
        {
            lock (_gate)
            {
                return _connections.Count;
            }
        }
    }

    internal int OpenListeners
    {
        get
        {
            lock (_gate)
            {
                return _listeners.Count;
            }
        }
    }

    public async ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        await Task.Yield();
        var listener = new Listener(this, address);
        lock (_gate)
        {
            return _listeners.TryAdd(address.ToString(), listener)
                ? listener
                : throw new NetworkException(NetworkError.AddressInUse, $"{address} is in use");
        }
    }

    public async ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        await Task.Yield();
        cancellationToken.ThrowIfCancellationRequested();
        Listener? listener;
        lock (_gate)
        {
            listener = _listeners.GetValueOrDefault(address.ToString()) ?? _listeners.Values.FirstOrDefault(
                one => one.LocalAddress.Port == address.Port && one.LocalAddress.Host is "*" or "0.0.0.0" or "::");
        }

        var (near, far) = CoyoteConnection.CreatePair(new NetworkAddress("client", 1), address, Forget);
        lock (_gate)
        {
            _connections.Add(near);
            _connections.Add(far);
        }

        if (listener is null || !listener.Backlog.TryPost(far))
        {
            near.Abort();
            await near.DisposeAsync();
            await far.DisposeAsync();
            throw new NetworkException(NetworkError.Refused, $"no listener at {address}");
        }

        return near;
    }

    /// <summary>Resets every connection, as if a switch had lost power.</summary>
    internal void ResetAll()
    {
        CoyoteConnection[] connections;
        lock (_gate)
        {
            connections = [.. _connections];
        }

        foreach (CoyoteConnection connection in connections)
        {
            connection.Abort();
        }
    }

    private void Forget(CoyoteConnection connection)
    {
        lock (_gate)
        {
            _connections.Remove(connection);
        }
    }

    private sealed class Listener(CoyoteNetwork network, NetworkAddress address) : IListener
    {
        public NetworkAddress LocalAddress => address;

        internal Mailbox<CoyoteConnection> Backlog { get; } = new(BacklogMax);

        public async ValueTask<IConnection> AcceptAsync(CancellationToken cancellationToken)
        {
            while (await Backlog.WaitToReceiveAsync(cancellationToken))
            {
                if (Backlog.TryReceive(out CoyoteConnection connection))
                {
                    return connection;
                }
            }

            throw new ObjectDisposedException(nameof(IListener));
        }

        public async ValueTask DisposeAsync()
        {
            await Task.Yield();
            lock (network._gate)
            {
                network._listeners.Remove(address.ToString());
            }

            Backlog.Close();
            while (Backlog.TryReceive(out CoyoteConnection connection))
            {
                connection.Abort();
                await connection.DisposeAsync();
            }
        }
    }
}
