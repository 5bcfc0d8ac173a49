using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Graph;

namespace SimGraph.Http;

/// <summary>A pool of cluster clients. Each serves one request at a time; excess requests wait in FIFO order. Thread-safe.</summary>
internal sealed class ClientPool
{
    private readonly SharedConnections _connections;

    [LongLived(RetentionReason.OnePerClient)]
    private readonly GraphClient[] _clients;

    [LongLived(RetentionReason.OnePerClient)]
    private readonly Mailbox<GraphClient> _idle;

    private readonly AsyncLock _turn = new();

    public ClientPool(IPlatform platform, ClientOptions options, int count)
    {
        _connections = new SharedConnections(platform, options);
        _clients = new GraphClient[count];
        _idle = new Mailbox<GraphClient>(count);
        for (int i = 0; i < count; i++)
        {
            _clients[i] = _connections.CreateClient();
            Return(_clients[i]);
        }
    }

    public Task<GraphAnswer> AskAsync(GraphQuery query, CancellationToken cancellation) =>
        UseAsync(client => client.ReadAsync(query, cancellation), cancellation);

    public async Task<T> UseAsync<T>(Func<GraphClient, Task<T>> use, CancellationToken cancellation)
    {
        GraphClient client = await TakeAsync(cancellation);
        try
        {
            return await use(client);
        }
        finally
        {
            Return(client);
        }
    }

    /// <summary>Cancels all operations and closes the connections. Idempotent.</summary>
    public async Task StopAsync()
    {
        await Join.AllAsync([.. _clients.Select(static client => client.StopAsync())]);
        await _connections.StopAsync();
    }

    private async Task<GraphClient> TakeAsync(CancellationToken cancellation)
    {
        // The mailbox allows only one waiting reader at a time.
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellation);
        while (true)
        {
            if (_idle.TryReceive(out GraphClient client))
            {
                return client;
            }

            await _idle.WaitToReceiveAsync(cancellation);
        }
    }

    private void Return(GraphClient client) => Invariant.Check(_idle.TryPost(client), "there is room for every client of the pool");
}
