// The simulated counterpart of a ZeroMQ socket. It is built on the simulated network's connections, as ZeroMQ is built on TCP. Latency,
// partitions, resets in the middle of a message, clogs, pauses and crashes therefore affect it as they affect a real socket, and are not
// modelled twice. Its tasks belong to the process, and stay in the ledger with the socket until DisposeAsync has ended them.

using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Messaging;

/// <summary>A message socket of a simulated process.</summary>
internal sealed class SimulatedMessageSocket : IMessageSocket
{
    private const int EndpointsMax = 256;
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly Incarnation _process;
    private readonly INetwork _network;
    private readonly LedgerEntry _entry;
    private readonly PipeSet _pipes;
    private readonly TopicSet _topics = new();
    private readonly AsyncSignal _readable = new();
    private readonly AsyncSignal _room = new();
    private int _endpoints;
    private bool _isRemovedFromLedger;

    public SimulatedMessageSocket(
        Incarnation process, IPlatform platform, int number, MessageSocketKind kind, MessageSocketOptions options)
    {
        _process = process;
        _network = platform.Network;
        Kind = kind;
        Options = options;
        Clock = platform.Clock;
        _pipes = new PipeSet(kind, Lost);
        string name = $"socket-{number}-{kind}";
        Scope = new TaskScope(platform.Tasks, name);
        _entry = process.Ledger.Add(LedgerKind.MessageSocket, name);
    }

    public MessageSocketKind Kind { get; }

    public MessageSocketOptions Options { get; }

    public TimeProvider Clock { get; }

    /// <summary>The NetMQ quirks that the socket reproduces.</summary>
    public MessagingOptions Behaviour => _process.World.Network.Options.Messaging;

    /// <summary>True once disposal has begun.</summary>
    public bool IsClosed { get; private set; }

    public TaskScope Scope { get; }

    public async ValueTask<NetworkAddress> BindAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        BeginEndpoint(cancellationToken);
        IListener listener = await _network.ListenAsync(address, cancellationToken);
        try
        {
            Scope.Run("accept", token => AcceptAsync(listener, token));
        }
        catch (ScopeStoppedException)
        {
            await listener.DisposeAsync();
            throw Disposed();
        }

        return listener.LocalAddress;
    }

    public ValueTask ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        BeginEndpoint(cancellationToken);
        MessagePipe pipe = CreatePipe(outlivesConnection: true);
        _pipes.Add(pipe);
        _room.Set();
        Scope.Run("connect", token => StayConnectedAsync(address, pipe, token));
        return _process.Machine.World.Scheduler.CompletedAsync("connects", _entry.Name);
    }

    public async ValueTask<SendOutcome> SendAsync(Message message, CancellationToken cancellationToken)
    {
        SendOutcome outcome = await TrySendAsync(message, cancellationToken);
        bool mayWait = Kind is MessageSocketKind.Dealer or MessageSocketKind.Push;
        if (mayWait)
        {
            _process.Machine.CheckStopToken("send on", _entry.Name, cancellationToken);
        }

        while (outcome == SendOutcome.Full && mayWait)
        {
            await _room.WaitAsync(cancellationToken);
            outcome = await TrySendAsync(message, cancellationToken);
        }

        return outcome;
    }

    public ValueTask<SendOutcome> TrySendAsync(Message message, CancellationToken cancellationToken)
    {
        MessagePatterns.RequireSending(Kind, message);
        StopObserver.CheckToken("a message socket", cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        ThrowIfClosed();
        return ValueTask.FromResult(_pipes.TrySend(message));
    }

    public async ValueTask<Message> ReceiveAsync(CancellationToken cancellationToken)
    {
        MessagePatterns.RequireReceiving(Kind);
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            ThrowIfClosed();
            _process.Machine.CheckStopToken("receive on", _entry.Name, cancellationToken);
            if (_pipes.TryReceive() is { } message)
            {
                return message;
            }

            await _readable.WaitAsync(cancellationToken);
        }
    }

    public ValueTask SubscribeAsync(ReadOnlyMemory<byte> topic, CancellationToken cancellationToken)
    {
        MessagePatterns.RequireSubscribing(Kind);
        ThrowIfClosed();
        if (_topics.Add(topic.ToArray()))
        {
            NotifyPublishers(MessageItemKind.Subscribe, topic);
        }

        return ValueTask.CompletedTask;
    }

    public ValueTask UnsubscribeAsync(ReadOnlyMemory<byte> topic, CancellationToken cancellationToken)
    {
        MessagePatterns.RequireSubscribing(Kind);
        ThrowIfClosed();
        if (_topics.Remove(topic.Span))
        {
            NotifyPublishers(MessageItemKind.Unsubscribe, topic);
        }

        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        if (!IsClosed)
        {
            IsClosed = true;
            _pipes.Close();
            _readable.Set();
            _room.Set();
        }

        await Scope.StopAsync(StopTimeout);
        if (!_isRemovedFromLedger)
        {
            _isRemovedFromLedger = true;
            _process.Ledger.Remove(_entry);
        }
    }

    /// <summary>Attaches a pipe to its connection.</summary>
    public void Attach(MessagePipe pipe, byte[] identity, Action cut)
    {
        if (IsClosed)
        {
            return;
        }

        pipe.Cut = cut;
        _pipes.Attach(pipe, identity);
        if (!pipe.OutlivesConnection)
        {
            _pipes.Add(pipe);
        }

        if (Kind == MessageSocketKind.Subscriber)
        {
            pipe.DropOutgoing();
            foreach (ReadOnlyMemory<byte> topic in _topics.All)
            {
                pipe.Send(new MessageItem(MessageItemKind.Subscribe, new Message(topic)));
            }
        }

        _room.Set();
    }

    public void Detach(MessagePipe pipe) => _pipes.Detach(pipe);

    /// <summary>Called when a complete message has arrived.</summary>
    public void Arrived(MessagePipe pipe, Message message)
    {
        // Messages for a topic can still be in transit after it was unsubscribed.
        if (!pipe.HasEnded && (Kind != MessageSocketKind.Subscriber || _topics.Matches(message[0].Span)))
        {
            pipe.Arrived(message);
            _readable.Set();
        }
    }

    /// <summary>Called when outgoing messages have been taken from a pipe.</summary>
    public void RoomWasMade() => _room.Set();

    public void Lost(MessageLoss loss, int messages)
    {
        if (messages > 0)
        {
            _process.World.Count($"messages.lost.{Name(loss)}", messages);
            _process.Machine.Probes.Reachable($"messages.{Name(loss)}");
            if (loss is not (MessageLoss.NotSubscribed or MessageLoss.SocketClosed))
            {
                _process.World.CountFault($"messages.{Name(loss)}");
            }
        }
    }

    private static string Name(MessageLoss loss) => loss switch
    {
        MessageLoss.SubscriberAtMark => "subscriber-at-mark",
        MessageLoss.NotSubscribed => "not-subscribed",
        MessageLoss.PeerAtMark => "peer-at-mark",
        MessageLoss.UnknownPeer => "unknown-peer",
        MessageLoss.PeerLeft => "peer-left",
        MessageLoss.ConnectionBroke => "connection-broke",
        MessageLoss.SocketClosed => "socket-closed",
        _ => "too-large",
    };

    private MessagePipe CreatePipe(bool outlivesConnection) =>
        new(
            outlivesConnection,
            new MessageCredit(Options.SendHighWaterMark, Behaviour.FreesSpaceInSteps),
            new MessageCredit(Options.ReceiveHighWaterMark, Behaviour.FreesSpaceInSteps));

    private void BeginEndpoint(CancellationToken cancellationToken)
    {
        StopObserver.CheckToken("a message socket", cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        ThrowIfClosed();
        Invariant.Check(++_endpoints <= EndpointsMax, "a message socket has at most 256 endpoints");
    }

    private async Task AcceptAsync(IListener listener, CancellationToken cancellationToken)
    {
        await using (listener)
        {
            while (true)
            {
                try
                {
                    IConnection connection = await listener.AcceptAsync(cancellationToken);
                    await ServeAsync(connection);
                }
                catch (NetworkException)
                {
                    await Clock.DelayAsync(Options.ReconnectInterval, cancellationToken);
                }
            }
        }
    }

    private async Task ServeAsync(IConnection connection)
    {
        try
        {
            MessagePipe pipe = CreatePipe(outlivesConnection: false);
            Scope.Run("serve", token => new MessageLink(this, connection, pipe).RunAsync(token));
        }
        catch (ScopeStoppedException)
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    private async Task StayConnectedAsync(NetworkAddress address, MessagePipe pipe, CancellationToken cancellationToken)
    {
        while (true)
        {
            if (await TryConnectAsync(address, cancellationToken) is { } connection)
            {
                await new MessageLink(this, connection, pipe).RunAsync(cancellationToken);
            }

            await Clock.DelayAsync(Options.ReconnectInterval, cancellationToken);
        }
    }

    private async Task<IConnection?> TryConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        using var deadline = Deadline.After(Clock, ConnectTimeout, cancellationToken);
        try
        {
            return await _network.ConnectAsync(address, deadline.Token);
        }
        catch (NetworkException)
        {
            return null;
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            return null;
        }
    }

    private void NotifyPublishers(MessageItemKind kind, ReadOnlyMemory<byte> topic)
    {
        foreach (MessagePipe pipe in _pipes.All)
        {
            if (pipe.IsAttached)
            {
                pipe.Send(new MessageItem(kind, new Message(topic.ToArray())));
            }
        }
    }

    private void ThrowIfClosed()
    {
        if (IsClosed)
        {
            throw Disposed();
        }
    }

    private ObjectDisposedException Disposed() => new(Scope.Path, "the message socket was disposed");
}
