using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Soak.Tools.Bench.Storage;

namespace SimGraph.Soak.Tools.Bench.Replication;

/// <summary>The minimum of messages and flushes that a replicated write needs, without consensus or state. Supports one client.</summary>
internal sealed class MinimalReplication(IReadOnlyList<IMeasuredLog> logs) : IMeasuredCluster
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly byte[] Acknowledgement = [0];
    private readonly List<IConnection> _connections = [];
    private readonly List<Task> _readers = [];
    private readonly long[] _flushed = new long[logs.Count];
    private long _committed;

    public static ClusterContender Contender { get; } = new(
        "three logs, TCP", "the same logs, reached over loopback TCP through the first; no consensus, applied to nothing", OpenAsync,
        ClientsMax: 1);

    public Func<byte[], Task> Connect() => async payload =>
    {
        await _connections[0].WriteAsync(payload, None);
        await _connections[0].ReadAsync(new byte[1], None);
    };

    public async ValueTask DisposeAsync()
    {
        _connections.ForEach(static connection => connection.Abort());
        await Task.WhenAll(_readers);
        foreach (IMeasuredLog log in logs)
        {
            await log.DisposeAsync();
        }
    }

    private static async Task<IMeasuredCluster> OpenAsync(string folder)
    {
        var relay = new MinimalReplication(await LogCeiling.OpenLogsAsync(folder, 3));
        await relay.StartAsync();
        return relay;
    }

    private static async Task ReadAsync(IConnection connection, int messageBytes, Func<byte[], Task> handle)
    {
        byte[] message = new byte[messageBytes];
        try
        {
            for (int held = 0; await connection.ReadAsync(message.AsMemory(held), None) is > 0 and var count;)
            {
                held = (held + count) % messageBytes;
                await (held == 0 ? handle(message) : Task.CompletedTask);
            }
        }
        catch (NetworkException)
        {
            // The benchmark has ended.
        }
    }

    private async Task StartAsync()
    {
        (_, IConnection client) = await OpenPairAsync();
        var followers = new List<IConnection>();
        foreach (int node in Enumerable.Range(1, logs.Count - 1))
        {
            (IConnection follower, IConnection leader) = await OpenPairAsync();
            followers.Add(follower);
            _readers.Add(ReadAsync(follower, Acknowledgement.Length, _ => CountAsync(node, client)));
            _readers.Add(ReadAsync(leader, WriteBench.PayloadBytes, async payload =>
            {
                await logs[node].AppendAsync(payload);
                await leader.WriteAsync(Acknowledgement, None);
            }));
        }

        _readers.Add(ReadAsync(client, WriteBench.PayloadBytes, async payload =>
        {
            foreach (IConnection follower in followers)
            {
                await follower.WriteAsync(payload, None);
            }

            await logs[0].AppendAsync(payload);
            await CountAsync(0, client);
        }));
    }

    private Task CountAsync(int node, IConnection client)
    {
        lock (_flushed)
        {
            _flushed[node]++;
            if (_flushed.Count(count => count > _committed) <= logs.Count / 2)
            {
                return Task.CompletedTask;
            }

            _committed++;
        }

        return client.WriteAsync(Acknowledgement, None).AsTask();
    }

    private async Task<(IConnection Dialled, IConnection Accepted)> OpenPairAsync()
    {
        var network = new SocketNetwork();
        await using IListener listener = await network.ListenAsync(new NetworkAddress("127.0.0.1", FreePorts.Take(1)[0]), None);
        _connections.Add(await network.ConnectAsync(listener.LocalAddress, None));
        _connections.Add(await listener.AcceptAsync(None));
        return (_connections[^2], _connections[^1]);
    }
}
