// Accepts connections from peers and clients, reads their messages and posts them to the event loop.
//
// Concurrency model: one task accepts, one task per connection reads, and one more per client connection writes, all in the given scope.
// Fault model: unknown peers, garbage, silence, floods, and a peer that redials while its old connection still looks alive. Each costs
// bounded memory and only its own connection. Silence never blocks a stop, because every wait takes the scope's token.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Access;
using SimGraph.Replication.Backup.Serving;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Budgets;

namespace SimGraph.Replication.Peers;

/// <summary>The accepting side of a node.</summary>
internal sealed class InboundServer
{
    private static readonly TimeSpan AcceptRetryDelay = TimeSpan.FromMilliseconds(50);

    private readonly IPlatform _platform;
    private readonly ReplicaOptions _options;
    private readonly ReplicaInbox _inbox;
    private readonly FolderGuard _folders;
    private readonly TaskScope _scope;
    private readonly ILogger _logger;
    private readonly InboundRegistry _registry;
    private readonly IListener _listener;
    private readonly PeerDirectory _directory;
    private readonly PartialSnapshot _partials;
    private readonly BackupSlots _backups;
    private readonly MemoryBudget _clientMemory;
    private volatile ReplicatedStateMachine? _machine;

    private InboundServer(
        IPlatform platform,
        ReplicaOptions options,
        ReplicaInbox inbox,
        FolderGuard folders,
        PeerDirectory directory,
        TaskScope scope,
        ILogger logger,
        IListener listener)
    {
        _directory = directory;
        _partials = new PartialSnapshot(platform.Clock, options.SnapshotKeepLimit);
        _backups = new BackupSlots(options.BackupsMax);
        _clientMemory = new MemoryBudget(options.ClientBytesMax);
        _platform = platform;
        _options = options;
        _inbox = inbox;
        _folders = folders;
        _scope = scope;
        _logger = logger;
        _listener = listener;
        _registry = new InboundRegistry(
            platform.Clock,
            options.PendingHandshakesMax,
            options.ClientConnectionsMax,
            options.ConnectionAgeLimit,
            platform.Random.Get("repl.connection-age"));
    }

    /// <summary>The address that the server listens on.</summary>
    public NetworkAddress Address => _listener.LocalAddress;

    public InboundConnection[] Connections => _registry.ToArray();

    public MemoryBudget ClientMemory => _clientMemory;

    /// <summary>Opens the port. Until <see cref="Serve"/> is called, handshakes are answered with "the node is starting".</summary>
    /// <exception cref="NetworkException">The address is in use, or does not belong to this machine.</exception>
    public static async Task<InboundServer> OpenAsync(
        IPlatform platform,
        ReplicaOptions options,
        ReplicaInbox inbox,
        FolderGuard folders,
        PeerDirectory directory,
        TaskScope scope,
        ILogger logger,
        CancellationToken cancellationToken)
    {
        IListener listener = await platform.Network.ListenAsync(options.EffectiveListenAddress, cancellationToken);
        var server = new InboundServer(platform, options, inbox, folders, directory, scope, logger, listener);
        scope.Run("accept", server.AcceptAsync);
        return server;
    }

    /// <summary>Starts serving peers and clients, once the node has recovered.</summary>
    public void Serve(ReplicatedStateMachine machine) => _machine = machine;

    /// <summary>Ends idle, stalled or old connections, and abandons an expired partial snapshot. Call periodically.</summary>
    public async Task WatchAsync()
    {
        foreach (InboundConnection connection in _registry.ToArray())
        {
            if (connection.EndIfDue(_options))
            {
                _platform.Probes.Reachable("repl.client-connection-retired");
            }
        }

        if (_partials.TakeExpired() is { } expired)
        {
            await expired.AbandonAsync();
        }
    }

    /// <summary>Closes the port and resets every connection, because the node's responses can no longer be trusted.</summary>
    public async Task AbortAsync()
    {
        _registry.Close();
        foreach (InboundConnection connection in _registry.ToArray())
        {
            connection.Connection.Abort();
        }

        await _listener.DisposeAsync();
    }

    /// <summary>
    /// Closes the port, lets clients read their last responses within the timeout, and resets the remaining connections. Idempotent.
    /// </summary>
    public async Task CloseAsync(TimeSpan drainTimeout)
    {
        _registry.Close();
        await _listener.DisposeAsync();
        foreach (InboundConnection connection in _registry.ToArray())
        {
            if (connection.Client is { } client)
            {
                client.Close();
            }
            else
            {
                connection.Connection.Abort();
            }
        }

        await _registry.ClientsGone.WaitAsync(_platform.Clock, drainTimeout);
        foreach (InboundConnection connection in _registry.ToArray())
        {
            connection.Connection.Abort();
        }
    }

    /// <summary>Abandons any partial snapshot. Call after all connections have ended.</summary>
    public Task DiscardAsync() => _partials.CloseAsync();

    private async Task AcceptAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            IConnection connection;
            try
            {
                connection = await _listener.AcceptAsync(cancellationToken);
            }
            catch (ObjectDisposedException)
            {
                return;
            }
            catch (NetworkException exception)
            {
                ReplicationLog.AcceptFailed(_logger, exception.Message);
                await _platform.Clock.DelayAsync(AcceptRetryDelay, cancellationToken);
                continue;
            }

            if (!TryStart(connection))
            {
                connection.Abort();
                await connection.DisposeAsync();
            }
        }
    }

    private bool TryStart(IConnection connection)
    {
        if (_registry.TryAdmit(connection) is not { } admitted)
        {
            _platform.Probes.Reachable("repl.no-room-for-connection");
            ReplicationLog.Refused(_logger, connection.RemoteAddress, "too many connections wait for their handshake, or it is stopping");
            return false;
        }

        try
        {
            _scope.Run("connection", token => ServeAsync(admitted, token));
            return true;
        }
        catch (ScopeStoppedException)
        {
            _registry.Remove(admitted);
            return false;
        }
    }

    private async Task ServeAsync(InboundConnection inbound, CancellationToken cancellationToken)
    {
        string reason;
        try
        {
            var reader = new FrameReader(inbound.Connection, FrameFormat.HandshakePayloadMax);
            await HandleAsync(inbound, reader, cancellationToken);
            reason = reader.Failure ?? "the other side closed it";
        }
        catch (Exception exception) when (ConnectionFailure.IsExpected(exception))
        {
            reason = exception.Message;
        }
        finally
        {
            inbound.Connection.Abort();
            await inbound.Connection.DisposeAsync();
            _registry.Remove(inbound);
            if (inbound.Peer is { } peer)
            {
                _directory.Disconnected(peer);
            }
        }

        ReplicationLog.InboundEnded(_logger, inbound.Connection.RemoteAddress, reason);
    }

    private async Task HandleAsync(InboundConnection inbound, FrameReader reader, CancellationToken cancellationToken)
    {
        if (await ShakeHandsAsync(inbound, reader, cancellationToken) is not { } hello)
        {
            return;
        }

        inbound.Touch();
        if (hello.Role == HandshakeRole.Peer)
        {
            reader.PayloadMax = _options.FramePayloadMax;
            var peer = new InboundPeer(
                _options, _inbox, _machine!, _partials, inbound, reader, new NodeId(hello.From), hello.Folder.Incarnation,
                _platform.Clock, _platform.Probes, _logger);
            await peer.ReadAsync(cancellationToken);
        }
        else
        {
            reader.PayloadMax = _options.RequestBytesMax + ClientRequest.HeaderLength;
            var backups = new BackupRequestHandler(_options, _inbox, inbound, _backups, _folders, _platform.Probes);
            using MemoryLease lease = _clientMemory.Open();
            var memory = new BufferLease(lease, _options.ClientBufferBytes);
            var client = new InboundClient(_inbox, inbound, reader, memory, backups, _scope, _options.DefaultAcknowledgement);
            await client.ServeAsync(cancellationToken);
        }
    }

    // Null if the other side was refused, or closed the connection before its handshake.
    private async Task<HandshakeRequest?> ShakeHandsAsync(
        InboundConnection inbound, FrameReader reader, CancellationToken cancellationToken)
    {
        using var deadline = Deadline.After(_platform.Clock, _options.HandshakeLimit, cancellationToken);
        try
        {
            var caller = new Claimant(_platform, _options.Key, inbound.Connection);
            if (await caller.ReadHelloAsync(reader, deadline.Token) is not { } hello)
            {
                return null;
            }

            IClientPermit? permit = null;
            string? denial = hello.Role == HandshakeRole.Peer ? caller.MemberRefusal : _options.Guard?.Admit(caller, out permit);
            (HandshakeVerdict verdict, string reason) = denial is null ? Judge(inbound, hello, permit) : (HandshakeVerdict.Refused, denial);
            HandshakeReply reply = Reply(hello, verdict, reason);
            var writer = new FrameWriter();
            writer.Write(denial is null ? reply : reply with { Folder = null });
            await inbound.Connection.WriteAsync(writer.Written, deadline.Token);
            if (verdict == HandshakeVerdict.Accepted)
            {
                return hello;
            }

            ReplicationLog.Refused(_logger, inbound.Connection.RemoteAddress, reason);
            await LingerAsync(inbound.Connection, deadline.Token);
            return null;
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            throw new TimeoutException($"no handshake within {_options.HandshakeLimit.TotalSeconds:0.###} s");
        }
    }

    private HandshakeReply Reply(HandshakeRequest hello, HandshakeVerdict verdict, string reason) =>
        new(
            IsServedClient(hello) ? hello.Version : HandshakeReply.PeerVersion, _options.Self.Value, verdict, reason,
            hello.Version < HandshakeRequest.FolderVersion ? null
                : hello.Role == HandshakeRole.Peer ? _folders.Claim : default(FolderClaim) with { Cluster = _folders.Claim.Cluster });

    private static bool IsServedClient(HandshakeRequest hello) =>
        hello.Role == HandshakeRole.Client && hello.Version is >= HandshakeRequest.ClientVersionMin and <= HandshakeRequest.CurrentVersion;

    // A reset could overtake the refusal, so wait until the other side closes or the handshake times out.
    private static async Task LingerAsync(IConnection connection, CancellationToken cancellationToken)
    {
        connection.CompleteWrites();
        byte[] ignored = new byte[256];
        while (await connection.ReadAsync(ignored, cancellationToken) > 0)
        {
        }
    }

    private (HandshakeVerdict Verdict, string Reason) Judge(InboundConnection inbound, HandshakeRequest hello, IClientPermit? permit)
    {
        if (hello.Version != HandshakeRequest.CurrentVersion && !IsServedClient(hello))
        {
            return (HandshakeVerdict.Refused, $"protocol version {hello.Version} is not {HandshakeRequest.CurrentVersion}");
        }

        if (hello.ClusterId != _options.ClusterId)
        {
            return (HandshakeVerdict.Refused, HandshakeReply.OtherName);
        }

        if (hello.To != 0 && hello.To != _options.Self.Value)
        {
            return (HandshakeVerdict.Refused, $"this is node {_options.Self.Value}, not node {hello.To}");
        }

        if (_machine is null)
        {
            return (HandshakeVerdict.Busy, $"node {_options.Self.Value} is starting");
        }

        return hello.Role == HandshakeRole.Peer ? JudgePeer(inbound, hello) : JudgeClient(inbound, permit);
    }

    // Non-members are accepted too: a node may be added, or even lead, before this one learns of its membership (dissertation 4.1).
    private (HandshakeVerdict Verdict, string Reason) JudgePeer(InboundConnection inbound, HandshakeRequest hello)
    {
        var from = new NodeId(hello.From);
        if (hello.From < 1 || from == _options.Self)
        {
            return (HandshakeVerdict.Refused, $"node {hello.From} is not another node");
        }

        _folders.Meet(from, hello.Folder);
        if (_folders.Refuse(from, hello.Folder) is { } reason)
        {
            _platform.Probes.Reachable("repl.folder-refused");
            if (!hello.Folder.BelongsToCluster)
            {
                _directory.LearnOfEmptyFolder(from, hello.Address);
            }

            return (HandshakeVerdict.Refused, reason);
        }

        if (!_directory.TryLearn(from, hello.Address))
        {
            return (HandshakeVerdict.Busy,
                $"'{hello.Address}' is not an address, or too many non-members are connected to this node");
        }

        if (_registry.BecomePeer(inbound, from) is { } replaced)
        {
            // Trust the peer's newest connection: the older one may be half open.
            _platform.Probes.Reachable("repl.duplicate-connection-replaced");
            replaced.Connection.Abort();
        }

        return (HandshakeVerdict.Accepted, string.Empty);
    }

    private (HandshakeVerdict Verdict, string Reason) JudgeClient(InboundConnection inbound, IClientPermit? permit)
    {
        int pipelinedMax = _platform.Probes.Buggify("repl.one-request-at-a-time") ? 1 : _options.PipelinedRequestsMax;
        var memory = new BufferLease(_clientMemory.Open(), _options.ClientBufferBytes / 2);
        var link = new ClientLink(inbound.Connection, _platform.Clock, pipelinedMax, _options.FramePayloadMax, memory) { Permit = permit };
        if (_registry.TryBecomeClient(inbound, link))
        {
            return (HandshakeVerdict.Accepted, string.Empty);
        }

        _platform.Probes.Reachable("repl.no-room-for-connection");
        return (HandshakeVerdict.Busy, "too many clients");
    }
}
