using System.Text;
using SimGraph.Http;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>
/// Carries requests between simulated connections and a node's HTTP service, as Kestrel does for real connections, with one request per
/// connection. Length-prefixed messages stand in for HTTP framing, which is Kestrel's responsibility.
/// </summary>
#pragma warning disable CA1001 // StopAsync releases the scope.
internal sealed class WireFront(Machine machine, IPlatform platform, HttpService service, NetworkAddress address, HttpOptions options)
#pragma warning restore CA1001
{
    private static readonly TimeSpan LingerTimeout = TimeSpan.FromSeconds(30);
    private readonly TaskScope _scope = new(platform.Tasks, "front");

    /// <summary>What the streams of a member must keep up with; null for a read replica, which may lag.</summary>
    public CommittedGraph? Committed { get; init; }

    public async Task OpenAsync(CancellationToken cancellation)
    {
        IListener listener = await platform.Network.ListenAsync(address, cancellation);
        try
        {
            _scope.Run("accept", token => AcceptAsync(listener, token));
        }
        catch (ScopeStoppedException)
        {
            await listener.DisposeAsync();
        }
    }

    /// <summary>Closes the port and every connection.</summary>
    public Task StopAsync() => _scope.StopAsync(options.StopLimit);

    private async Task AcceptAsync(IListener listener, CancellationToken cancellation)
    {
        await using IListener owned = listener;
        while (true)
        {
            IConnection connection;
            try
            {
                connection = await listener.AcceptAsync(cancellation);
            }
            catch (NetworkException)
            {
                continue;
            }

            try
            {
                _scope.Run("connection", token => ServeAsync(connection, token));
            }
            catch (ScopeStoppedException)
            {
                await connection.DisposeAsync();
                return;
            }
        }
    }

    private async Task ServeAsync(IConnection connection, CancellationToken cancellation)
    {
        await using var messages = new MessageConnection(connection, HttpCaller.MessageBytesMax);
        try
        {
            ReadOnlyMemory<byte>? method = await messages.ReceiveAsync(cancellation);
            ReadOnlyMemory<byte>? target = await messages.ReceiveAsync(cancellation);
            if (await messages.ReceiveAsync(cancellation) is not { } headers)
            {
                return;
            }

            (string verb, string path) = (TextOf(method!.Value), TextOf(target!.Value));
            var exchange = new WireExchange(
                platform.Probes, connection, messages, verb, path, TextOf(headers), new ServerSilence(machine, options, verb, path))
            {
                Heartbeats = Committed is not null && path == "/changes" ? new HeartbeatCheck(machine, Committed) : null,
            };
            using TokenSubscription closing = cancellation.Subscribe(static state => ((WireExchange)state!).HangUp(), exchange);
            ScopedTask watch = _scope.Run("receive", exchange.ReceiveAsync);
            await service.ServeAsync(exchange);
            if (!exchange.IsCut)
            {
                await exchange.EndAsync(cancellation);
            }

            // Closing immediately might overtake the response.
            using Deadline linger = Deadline.After(platform.Clock, LingerTimeout, cancellation);
            using TokenSubscription late = linger.Token.Subscribe(static state => ((IConnection)state!).Abort(), connection);
            await watch.Completion;
        }
        catch (Exception exception) when (exception is NetworkException or ScopeStoppedException)
        {
            // The client has disconnected, or the front is stopping.
        }
    }

    private static string TextOf(ReadOnlyMemory<byte> message) => Encoding.UTF8.GetString(message.Span);
}
