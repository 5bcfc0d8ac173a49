// NetMQ's CURVE encrypts, but does not control which clients may connect. It has no authentication handler (ZAP), so it accepts every
// client key, and it skips CURVE altogether when a peer greets with ZMTP 1 or 2. A socket with keys therefore has no port of its own, not
// even on loopback. It only connects to private loopback ports of this relay, which owns the real connections, checks the start of each
// handshake, and then copies the encrypted bytes.
//
// Each allowed client addresses a server key of its own (docs/database/wire-format.md). So a HELLO that one of these keys decrypts comes
// from an allowed client, public keys need not be secret, and one client can be revoked alone. A NetMQ socket has a single key, so the
// relay encrypts HELLO and WELCOME again. It never has the session keys. The simulator does not model keys: they are tested on real
// sockets.
//
// A socket without keys uses the relay for the connections that it accepts if their frames must pass a FrameGate.

using System.Security.Cryptography;
using NetMQ;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.ZeroMq;

/// <summary>Connects one NetMQ socket with its peers. Thread-safe; its tasks and ports end with the scope.</summary>
/// <param name="keys">The trusted peers; null for unencrypted connections with any peer.</param>
/// <param name="network">The real connections.</param>
/// <param name="scope">Owns the tasks.</param>
/// <param name="peersMax">Accepted connections above this number are closed at once.</param>
/// <param name="handshakeTimeout">The handshake timeout.</param>
/// <param name="onSocket">Runs an action on the socket's owner thread, at a time when no message is partly read.</param>
internal sealed class PeerRelay(
    CurveKeys? keys, INetwork network, TaskScope scope, int peersMax, TimeSpan handshakeTimeout, Func<Action<NetMQSocket>, Task> onSocket)
{
    /// <summary>The name, nonce, authentication tag and flags that CURVE adds to each frame.</summary>
    public const int FrameOverhead = 33;

    // Each connection keeps one for each direction. NetMQ itself reads and writes this much at a time.
    private const int BufferBytes = 8 * 1024;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);
    private static readonly NetworkAddress AnyLoopbackPort = new("127.0.0.1", 0);

    private readonly byte[] _innerKey = RandomNumberGenerator.GetBytes(CurveKeys.KeyBytes);
    private int _peers;

    // Owner thread only.
    private bool? _isServer;

    public bool HasKeys => keys is not null;

    public SendBacklog? Backlog { get; init; }

    public FrameGate? Frames { get; init; }

    /// <summary>Accepts the allowed clients at the address, and returns it with the port in use.</summary>
    public async Task<NetworkAddress> BindAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        await onSocket(socket => TakeRole(socket, isServer: true));
        IListener listener = await network.ListenAsync(address, cancellationToken);
        await RunAsync("accept", listener, token => AcceptClientsAsync(listener, token));
        return listener.LocalAddress;
    }

    /// <summary>Keeps the socket connected to the server at the address. Only with keys.</summary>
    public async Task ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        await onSocket(socket => TakeRole(socket, isServer: false));
        PrivatePort port = await OpenPrivatePortAsync(client: null, cancellationToken);
        await RunAsync("connect", port, async token =>
        {
            // NetMQ reconnects whenever its connection ends, so it also paces the attempts.
            while (true)
            {
                await using IConnection socket = await AcceptAsync(port.Listener, token);
                await ServeSocketAsync(socket, address, token);
            }
        });
    }

    private void TakeRole(NetMQSocket socket, bool isServer)
    {
        if (keys is null)
        {
            return;
        }

        if (_isServer is null)
        {
            if (isServer)
            {
                socket.Options.CurveServer = true;
            }
            else
            {
                socket.Options.CurveServerKey = keys.DeriveServerKey();
            }

            socket.Options.CurveCertificate = new NetMQCertificate(_innerKey, CurveKeys.PublicKeyOf(_innerKey));
            socket.Options.MaxMsgSize += FrameOverhead;
            _isServer = isServer;
        }
        else if (_isServer != isServer)
        {
            throw new InvalidOperationException("a socket with CURVE keys can bind or connect, but not both");
        }
    }

    /// <summary>Starts a task that owns the resource.</summary>
    private async Task RunAsync(string name, IAsyncDisposable resource, Func<CancellationToken, Task> body)
    {
        try
        {
            scope.Run(name, async token =>
            {
                await using (resource)
                {
                    await body(token);
                }
            });
        }
        catch (ScopeStoppedException)
        {
            await resource.DisposeAsync();
            throw new ObjectDisposedException(nameof(NetMqSocket));
        }
    }

    private async Task AcceptClientsAsync(IListener listener, CancellationToken cancellationToken)
    {
        while (true)
        {
            IConnection client = await AcceptAsync(listener, cancellationToken);
            if (Volatile.Read(ref _peers) >= peersMax)
            {
                await client.DisposeAsync();
                continue;
            }

            Interlocked.Increment(ref _peers);
            await RunAsync("client", client, token => ServeClientAsync(client, token));
        }
    }

    private async Task ServeClientAsync(IConnection client, CancellationToken cancellationToken)
    {
        using var limit = Deadline.After(TimeProvider.System, handshakeTimeout, cancellationToken);
        try
        {
            CurveHandshake? handshake = keys is null ? null : await CurveHandshake.BeginAsync(client, keys.AsServer, limit.Token);
            var peer = new Peer(client);
            await using PrivatePort port = await OpenPrivatePortAsync(peer, limit.Token);
            await using IConnection socket = await port.Listener.AcceptAsync(limit.Token);
            await (handshake?.CompleteAsync(socket, _innerKey, limit.Token) ?? GreetWithoutKeysAsync(client, socket, limit.Token));
            await CopyBothWaysAsync(peer, socket, Frames, cancellationToken);
        }
        catch (Exception exception) when (exception is NetworkException or OperationCanceledException)
        {
            // The client is refused, too slow or gone. It can connect again.
        }
        finally
        {
            Interlocked.Decrement(ref _peers);
        }
    }

    private async Task GreetWithoutKeysAsync(IConnection client, IConnection socket, CancellationToken cancellationToken)
    {
        await Zmtp.GreetAsync(client, hasKeys: false, asServer: true, cancellationToken);
        await Zmtp.GreetAsync(socket, hasKeys: false, asServer: false, cancellationToken);

        // The client's READY command completes its handshake.
        await Frames!.PassAsync(client, socket, cancellationToken);
    }

    private async Task ServeSocketAsync(IConnection socket, NetworkAddress address, CancellationToken cancellationToken)
    {
        using var limit = Deadline.After(TimeProvider.System, handshakeTimeout, cancellationToken);
        try
        {
            await using IConnection server = await network.ConnectAsync(address, limit.Token);
            await Zmtp.GreetAsync(server, hasKeys: true, asServer: false, limit.Token);
            await Zmtp.GreetAsync(socket, hasKeys: true, asServer: true, limit.Token);
            await CopyBothWaysAsync(new Peer(server), socket, frames: null, cancellationToken);
        }
        catch (Exception exception) when (exception is NetworkException or OperationCanceledException)
        {
            // Each attempt looks the name up, and NetMQ's own pace would flood the name service.
            if (EndpointNames.IsName(address))
            {
                await TimeProvider.System.DelayAsync(RetryInterval, cancellationToken);
            }
        }
    }

    private async Task<PrivatePort> OpenPrivatePortAsync(Peer? client, CancellationToken cancellationToken)
    {
        IListener listener = await network.ListenAsync(AnyLoopbackPort, cancellationToken);
        string endpoint = EndpointNames.EndpointOf(listener.LocalAddress);
        try
        {
            await onSocket(socket =>
            {
                socket.Connect(endpoint);
                if (client is not null)
                {
                    Backlog?.Add(listener, () => client.IsFull, client.Connection.Abort);
                }
            });
            return new PrivatePort(listener, () => onSocket(socket =>
            {
                Backlog?.Remove(listener);
                socket.Disconnect(endpoint);
            }));
        }
        catch
        {
            await listener.DisposeAsync();
            throw;
        }
    }

    private static async Task<IConnection> AcceptAsync(IListener listener, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await listener.AcceptAsync(cancellationToken);
            }
            catch (NetworkException)
            {
                // The process may have run out of file descriptors.
                await TimeProvider.System.DelayAsync(RetryInterval, cancellationToken);
            }
        }
    }

    private static async Task CopyBothWaysAsync(Peer peer, IConnection socket, FrameGate? frames, CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAll(
            frames is null ? CopyAsync(peer.Connection, socket.WriteAsync, ended) : PassAsync(peer.Connection, socket, frames, ended),
            CopyAsync(socket, peer.WriteAsync, ended));
    }

    private static async Task CopyAsync(
        IConnection from, Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> write, CancellationTokenSource ended)
    {
        byte[] buffer = new byte[BufferBytes];
        try
        {
            while (await from.ReadAsync(buffer, ended.Token) is > 0 and var read)
            {
                await write(buffer.AsMemory(0, read), ended.Token);
            }
        }
        finally
        {
            await ended.CancelAsync();
        }
    }

    private static async Task PassAsync(IConnection from, IConnection socket, FrameGate frames, CancellationTokenSource ended)
    {
        try
        {
            while (true)
            {
                await frames.PassAsync(from, socket, ended.Token);
            }
        }
        finally
        {
            await ended.CancelAsync();
        }
    }

    /// <summary>A real connection.</summary>
    private sealed class Peer(IConnection connection)
    {
        private volatile bool _isFull;

        public IConnection Connection => connection;

        /// <summary>Whether a write is waiting for room.</summary>
        public bool IsFull => _isFull;

        public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellationToken)
        {
            ValueTask writing = connection.WriteAsync(bytes, cancellationToken);
            _isFull = !writing.IsCompleted;
            await writing;
            _isFull = false;
        }
    }

    /// <summary>
    /// A loopback port that the socket connects to. The socket disconnects before the port closes, so it never reaches a later owner of the
    /// port.
    /// </summary>
    private sealed record PrivatePort(IListener Listener, Func<Task> Disconnect) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await using (Listener)
            {
                await Disconnect();
            }
        }
    }
}
