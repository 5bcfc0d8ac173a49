// The production implementation of IMessageSockets. One owner thread serves all sockets of a platform. It starts with the first socket and
// is stopped by DisposeAsync, which also stops NetMQ's own threads if they have no other user in the process.

using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.ZeroMq;

/// <summary>
/// ZeroMQ message sockets, implemented with NetMQ. Thread-safe; dispose it after every component that uses it has stopped.
/// </summary>
public sealed class NetMqSockets : IMessageSockets, IAsyncDisposable
{
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan HandshakeTimeout = TimeSpan.FromSeconds(5);

    private readonly object _gate = new();
    private readonly HashSet<NetMqSocket> _open = [];
    private readonly string _name;
    private readonly EndpointNames _names;
    private readonly int _peersMax;
    private readonly TimeSpan _handshakeTimeout;
    private NetMqLoop? _loop;
    private Task? _closing;

    /// <param name="name">Names the owner thread.</param>
    public NetMqSockets(string name = "zeromq")
        : this(name, new DnsNameResolver())
    {
    }

    /// <param name="name">Names the owner thread.</param>
    /// <param name="names">Resolves the names that sockets bind to and connect to.</param>
    /// <param name="peersMax">
    /// The number of connections that a socket accepts before it closes all of them, so that the process does not run out of file
    /// descriptors.
    /// </param>
    /// <param name="handshakeLimit">
    /// The handshake timeout; a stalled peer is disconnected within twice this time. Default 5 s. Enforced only on Linux.
    /// </param>
    public NetMqSockets(string name, INameResolver names, int peersMax = 1000, TimeSpan? handshakeLimit = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(peersMax, 1);
        ArgumentException.ThrowIfNullOrEmpty(name);
        ArgumentNullException.ThrowIfNull(names);
        _name = name;
        _names = new EndpointNames(names, TimeProvider.System);
        _peersMax = peersMax;
        _handshakeTimeout = handshakeLimit ?? HandshakeTimeout;
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(_handshakeTimeout, TimeSpan.Zero, nameof(handshakeLimit));
    }

    /// <summary>
    /// With keys, every socket encrypts its connections with CURVE and accepts only the trusted peers. Such a socket can bind or connect,
    /// but not both, and refuses further connections at its limit. Null allows unencrypted connections with any peer.
    /// </summary>
    public CurveKeys? Keys { get; init; }

    /// <summary>
    /// The memory for the messages of all peers that one socket has accepted; null for no limit but the high-water marks. It applies to
    /// what a socket sends (<see cref="SendBacklog"/>), and to what a PULL socket receives (<see cref="FrameGate"/>).
    /// </summary>
    internal long? PeerBytesMax { get; init; }

    public IMessageSocket Open(MessageSocketKind kind, MessageSocketOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        if (PeerBytesMax is not null && kind == MessageSocketKind.Pull)
        {
            options = options with { ReceiveHighWaterMark = Math.Min(options.ReceiveHighWaterMark, FrameGate.HighWaterMark) };
        }

        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_closing is not null, this);
            if (_loop is null)
            {
                NetMqContext.Enter();
                _loop = new NetMqLoop(_name);
            }

            var socket = new NetMqSocket(_loop, _names, _peersMax, _handshakeTimeout, kind, options, Forget);
            socket.Protect(Keys, PeerBytesMax, options.FrameBytesMax);
            _open.Add(socket);
            return socket;
        }
    }

    /// <summary>
    /// Closes the remaining sockets and stops the owner thread, and also NetMQ's threads if this was their last user. Idempotent.
    /// </summary>
    /// <exception cref="TimeoutException">The threads did not end within 10 s.</exception>
    public async ValueTask DisposeAsync()
    {
        Task closing;
        lock (_gate)
        {
            closing = _closing ??= CloseAsync([.. _open], _loop);
        }

        await closing.WaitAsync(CloseTimeout);
    }

    private static async Task CloseAsync(NetMqSocket[] open, NetMqLoop? loop)
    {
        await Task.Yield();
        foreach (NetMqSocket socket in open)
        {
            await socket.DisposeAsync();
        }

        if (loop is not null)
        {
            // Both calls block briefly, so they run on the pool instead of the caller's thread.
            await Task.Run(() =>
            {
                loop.Dispose();
                NetMqContext.Leave();
            });
        }
    }

    private void Forget(NetMqSocket socket)
    {
        lock (_gate)
        {
            _open.Remove(socket);
        }
    }
}
