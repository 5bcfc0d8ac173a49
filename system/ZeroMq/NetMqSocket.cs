// Implements IMessageSocket on one NetMQ socket. All access to the socket runs on the owner thread; callers post work and wait. A small
// inbox of received messages lets a receiver get the next one without a round trip to the owner thread. When the inbox is full the socket
// is not polled, so its high-water mark applies backpressure to the peers.
//
// Concurrency model: _gate guards the state shared by both sides (inbox, receiver, closed). The fields marked "owner thread" are used only
// by that thread. No external code runs under the lock.

using NetMQ;
using NetMQ.Sockets;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;

namespace SimGraph.ZeroMq;

/// <summary>A message socket over NetMQ.</summary>
internal sealed partial class NetMqSocket : IMessageSocket
{
    private const int InboxMessagesMax = 64;

    // The maximum number of messages to read before other sockets get a turn.
    private const int ReadsPerTurn = 256;

    private static readonly TimeSpan NamesStopTimeout = TimeSpan.FromSeconds(5);

    private readonly object _gate = new();
    private readonly NetMqLoop _loop;
    private readonly EndpointNames _names;
    private readonly TaskScope _naming;
    private readonly int _peersMax;
    private readonly TimeSpan _handshakeTimeout;
    private readonly NetMQSocket _socket;
    private readonly Action<NetMqSocket> _closed;
    private readonly Queue<Message> _inbox = new();
    private readonly int _inboxMax;
    private TaskCompletionSource<Message>? _receiver;
    private Task? _closing;
    private bool _isPaused;

    // Owner thread only.
    private readonly Queue<PendingSend> _waiting = new();
    private PeerLimit? _peers;
    private bool _isWaitingToSend;
    private bool _isGone;

    public NetMqSocket(
        NetMqLoop loop, EndpointNames names, int peersMax, TimeSpan handshakeTimeout, MessageSocketKind kind, MessageSocketOptions options,
        Action<NetMqSocket> closed)
    {
        _loop = loop;
        _names = names;
        _naming = names.OpenScope();
        _peersMax = peersMax;
        _handshakeTimeout = handshakeTimeout;
        _closed = closed;
        Kind = kind;
        _inboxMax = Math.Min(InboxMessagesMax, options.ReceiveHighWaterMark);
        _socket = Create(kind, options);
        loop.Post(() =>
        {
            if (Receives)
            {
                _socket.ReceiveReady += OnReceiveReady;
            }

            _loop.Add(_socket);
        });
    }

    public MessageSocketKind Kind { get; }

    private bool Receives => Kind is not (MessageSocketKind.Publisher or MessageSocketKind.Push);

    public async ValueTask<NetworkAddress> BindAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (_relay is not null)
        {
            return await _relay.BindAsync(address, cancellationToken);
        }

        IReadOnlyList<NetworkAddress> hosts = await _names.ResolveAsync(address, cancellationToken);
        int port = await InvokeAsync(() => Bind(address, hosts));
        return address with { Port = port };
    }

    public async ValueTask ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (_relay is { HasKeys: true })
        {
            await _relay.ConnectAsync(address, cancellationToken);
            return;
        }

        if (!EndpointNames.IsName(address))
        {
            await MoveAsync(null, address);
            return;
        }

        try
        {
            _naming.Run("connect", token => _names.FollowAsync(address, MoveAsync, token));
        }
        catch (ScopeStoppedException)
        {
            throw new ObjectDisposedException(nameof(NetMqSocket));
        }
    }

    public async ValueTask<Message> ReceiveAsync(CancellationToken cancellationToken)
    {
        MessagePatterns.RequireReceiving(Kind);
        cancellationToken.ThrowIfCancellationRequested();
        TaskCompletionSource<Message> receiver;
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_closing is not null, this);
            if (_inbox.TryDequeue(out Message? message))
            {
                ResumeReading();
                return message;
            }

            receiver = new TaskCompletionSource<Message>(TaskCreationOptions.RunContinuationsAsynchronously);
            _receiver = receiver;
            ResumeReading();
        }

        await using CancellationTokenRegistration registration = cancellationToken.UnsafeRegister(
            static (state, token) => ((NetMqSocket)state!).CancelReceive(token), this);
        return await receiver.Task;
    }

    public async ValueTask SubscribeAsync(ReadOnlyMemory<byte> topic, CancellationToken cancellationToken)
    {
        MessagePatterns.RequireSubscribing(Kind);
        cancellationToken.ThrowIfCancellationRequested();
        await InvokeAsync(() =>
        {
            ((SubscriberSocket)_socket).Subscribe(topic.ToArray());
            return true;
        });
    }

    public async ValueTask UnsubscribeAsync(ReadOnlyMemory<byte> topic, CancellationToken cancellationToken)
    {
        MessagePatterns.RequireSubscribing(Kind);
        cancellationToken.ThrowIfCancellationRequested();
        await InvokeAsync(() =>
        {
            ((SubscriberSocket)_socket).Unsubscribe(topic.ToArray());
            return true;
        });
    }

    public async ValueTask DisposeAsync()
    {
        Task closing;
        TaskCompletionSource<Message>? receiver;
        lock (_gate)
        {
            receiver = _receiver;
            _receiver = null;
            closing = _closing ??= CloseAsync();
        }

        receiver?.TrySetException(new ObjectDisposedException(nameof(NetMqSocket)));
        await closing;
    }

    private static NetMQSocket Create(MessageSocketKind kind, MessageSocketOptions options)
    {
        NetMQSocket socket = kind switch
        {
            MessageSocketKind.Publisher => new PublisherSocket(),
            MessageSocketKind.Subscriber => new SubscriberSocket(),
            MessageSocketKind.Router => new RouterSocket(),
            MessageSocketKind.Dealer => new DealerSocket(),
            MessageSocketKind.Push => new PushSocket(),
            MessageSocketKind.Pull => new PullSocket(),
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "not a pattern"),
        };
        socket.Options.SendHighWatermark = options.SendHighWaterMark;
        socket.Options.ReceiveHighWatermark = options.ReceiveHighWaterMark;
        socket.Options.Linger = TimeSpan.Zero;
        socket.Options.ReconnectInterval = options.ReconnectInterval;
        socket.Options.MaxMsgSize = options.FrameBytesMax;
        if (!options.Identity.IsEmpty)
        {
            socket.Options.Identity = options.Identity.ToArray();
        }

        if (kind == MessageSocketKind.Router)
        {
            socket.Options.RouterMandatory = true;
            socket.Options.RouterHandover = true;
        }

        return socket;
    }

    /// <summary>Binds to the first host that is local, and returns the port.</summary>
    private int Bind(NetworkAddress address, IReadOnlyList<NetworkAddress> hosts)
    {
        _peers ??= new PeerLimit(_loop, _socket, _peersMax, _handshakeTimeout, _backlog);
        for (int i = 0; ; i++)
        {
            try
            {
                int port = address.Port;
                if (port == 0)
                {
                    port = _socket.BindRandomPort($"tcp://{hosts[i].Host}");
                }
                else
                {
                    _socket.Bind(EndpointNames.EndpointOf(hosts[i]));
                }

                _peers.Bound(EndpointNames.EndpointOf(hosts[i] with { Port = port }));
                return port;
            }
            catch (NetMQException exception) when (exception.ErrorCode != ErrorCode.AddressNotAvailable || i == hosts.Count - 1)
            {
                throw new NetworkException(NetworkError.AddressInUse, $"bind to {address}: {exception.Message}", exception);
            }
            catch (NetMQException)
            {
                // The next host may be local.
            }
        }
    }

    private Task MoveAsync(NetworkAddress? from, NetworkAddress to) => InvokeAsync(() =>
    {
        if (from is { } left)
        {
            _socket.Disconnect(EndpointNames.EndpointOf(left));
        }

        _socket.Connect(EndpointNames.EndpointOf(to));
        return true;
    });

    private async Task<T> InvokeAsync<T>(Func<T> work)
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_closing is not null, this);
        }

        return await _loop.InvokeAsync(() =>
        {
            ObjectDisposedException.ThrowIf(_isGone, this);
            return work();
        });
    }

    // Called under the lock.
    private void ResumeReading()
    {
        if (_isPaused && _inbox.Count <= _inboxMax / 2)
        {
            _isPaused = false;
            _loop.Post(() =>
            {
                if (!_isGone)
                {
                    _socket.ReceiveReady += OnReceiveReady;
                }
            });
        }
    }

    private void CancelReceive(CancellationToken cancellationToken)
    {
        TaskCompletionSource<Message>? receiver;
        lock (_gate)
        {
            receiver = _receiver;
            _receiver = null;
        }

        receiver?.TrySetCanceled(cancellationToken);
    }

    private void OnReceiveReady(object? sender, NetMQSocketEventArgs e)
    {
        for (int reads = 0; reads < ReadsPerTurn; reads++)
        {
            lock (_gate)
            {
                if (_inbox.Count >= _inboxMax && _receiver is null)
                {
                    _isPaused = true;
                    _socket.ReceiveReady -= OnReceiveReady;
                    return;
                }
            }

            if (!TryReceive())
            {
                return;
            }
        }
    }

    private bool TryReceive()
    {
        NetMQMessage? received = null;
        if (!_socket.TryReceiveMultipartMessage(ref received))
        {
            return false;
        }

        // A message with more frames is not from a peer of this system.
        if (received!.FrameCount is >= 1 and <= Message.FramesMax)
        {
            var message = new Message([.. received.Select(frame => (ReadOnlyMemory<byte>)frame.ToByteArray())]);
            _frames?.Received(message);
            HandOver(message);
        }

        return true;
    }

    private void HandOver(Message message)
    {
        TaskCompletionSource<Message>? receiver;
        lock (_gate)
        {
            receiver = _receiver;
            _receiver = null;
            if (receiver is null)
            {
                _inbox.Enqueue(message);
            }
        }

        receiver?.TrySetResult(message);
    }

    private async Task CloseAsync()
    {
        // Yield so that the rest runs outside the caller's lock.
        await Task.Yield();
        try
        {
            await _naming.StopAsync(NamesStopTimeout);
        }
        finally
        {
            await _loop.InvokeAsync(CloseNow);
        }
    }

    private bool CloseNow()
    {
        _isGone = true;
        foreach (PendingSend sending in _waiting)
        {
            sending.Fail(new ObjectDisposedException(nameof(NetMqSocket)));
        }

        _waiting.Clear();
        StopWaitingIfDone();
        _peers?.Dispose();
        _loop.Remove(_socket);
        _closed(this);
        return true;
    }
}
