// Each client keeps its session and one operation at a time, because several requests in flight in one session would change the replicated
// state. Reads use the client's own connection, because a few large responses would fill the node's queue for the shared one. If one
// client times out or cancels, all clients move to a new connection after their requests have ended.

using SimGraph.Replication.Peers;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Client;

/// <summary>
/// Lets the clients of a process send their writes over one connection to the leader, so that concurrent writes share system calls and
/// packets. Thread-safe.
/// </summary>
/// <remarks>Each client keeps its session, and uses a connection of its own for reads and for writes of more than 64 KiB.</remarks>
#pragma warning disable CA1001 // The only disposable field is the scope, and StopAsync does what disposing it would.
public sealed class SharedConnections
#pragma warning restore CA1001
{
    /// <summary>A larger command would delay the others, and gains nothing from batching.</summary>
    internal const int CommandBytesMax = 64 * 1024;

    private readonly object _gate = new();

    [LongLived(RetentionReason.OnePerClient)]
    private readonly List<SharedConnection> _connections = [];

    private readonly IPlatform _platform;
    private readonly ClientOptions _options;
    private readonly TaskScope _scope;
    private readonly Random _ages;

    /// <param name="platform">Clock, network, tasks and randomness.</param>
    /// <param name="options">Used for all clients; validated here.</param>
    /// <exception cref="ArgumentException">The options are not valid.</exception>
    public SharedConnections(IPlatform platform, ClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        _platform = platform;
        _options = options;
        _scope = new TaskScope(platform.Tasks, "shared-connections");
        _ages = platform.Random.Get("client.shared-connection-age");
    }

    /// <summary>Creates a client that uses these connections. Stop it before they are stopped.</summary>
    public GraphClient CreateClient() => new(_platform, _options, this);

    /// <summary>Closes the connections and ends their tasks. Pending writes have an unknown outcome. Idempotent.</summary>
    public Task StopAsync() => _scope.StopAsync();

    internal void ThrowIfStopped() => ObjectDisposedException.ThrowIf(_scope.Stopping.IsCancellationRequested, this);

    /// <summary>The connection to a node. Concurrent callers wait for the same attempt to open it.</summary>
    internal async Task<Fallible<IClientConnection>> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        SharedConnection connection = FindOrAdd(address, out bool isNew);
        if (isNew)
        {
            connection.Start(_scope);
        }

        return (await connection.WaitUntilOpenAsync(cancellationToken)).Failure ?? new Fallible<IClientConnection>(connection);
    }

    private SharedConnection FindOrAdd(NetworkAddress address, out bool isNew)
    {
        lock (_gate)
        {
            _connections.RemoveAll(static connection => connection.IsRetired);
            SharedConnection? found = _connections.Find(connection => connection.Address == address);
            isNew = found is null;
            if (found is null)
            {
                TimeSpan now = _platform.Clock.Elapsed();
                found = new SharedConnection(_platform, _options, address, now, ConnectionAge.Draw(_options.ConnectionAgeLimit, _ages));
                _connections.Add(found);
            }

            return found;
        }
    }
}
