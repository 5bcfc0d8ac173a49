// Sends this node's messages to one peer, over a connection that this node dials when it has something to send. Responses arrive over the
// peer's own connection. Raft tolerates lost messages, so nothing is retried here: a message that cannot be sent is dropped and the peer is
// reported as unreachable, which makes the core probe it. PeerRoute chooses the address for each attempt.
//
// A member is also dialled without a message: at the start, and after a failure until it answers. So a node that returns on an empty folder
// soon learns that its cluster exists, and refuses an order to found another one.
//
// A connection that is too old or idle is closed between two frames: this side completes its writes, waits until the other side has read
// everything and closed, and dials again if there is more to send. No message is lost, and nothing is reported to the core.
//
// Concurrency model: one task dials and writes, and a second one reads each connection; the event loop queues messages and collects
// reports; Watch aborts stalled connections. Fault model: connections may be refused, hang, break in mid-frame or go silent, and the wrong
// node may answer.

using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Replication.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Peers;

/// <summary>Sends messages and snapshots to one peer. Thread-safe.</summary>
internal sealed partial class PeerSender
{
    private const int SmallOutboxBytes = 2048;

    private readonly object _gate = new();
    private readonly IPlatform _platform;
    private readonly ReplicaOptions _options;
    private readonly ReplicaInbox _inbox;
    private readonly TaskScope _scope;
    private readonly ILogger _logger;
    private readonly NetworkAddress? _address;
    private readonly bool _hasFixedRoute;
    private readonly PeerRoute _route;
    private readonly PeerDirectory _directory;
    private readonly FolderGuard _folders;
    private readonly Outbox _outbox;
    private readonly Random _jitter;
    private readonly Random _ages;
    private readonly Random _transferIds;
    private readonly FrameWriter _chunks = new();
    private SnapshotTransfer? _transfer;
    private SnapshotTransfer? _kept;
    private TimeSpan _keptUntil;
    private bool _retired;

    // Start with a report of an undelivered snapshot: if a previous sender dropped one, the core must learn that, or the peer waits
    // forever.
    private volatile bool _hasReport = true;
    private bool _unreachable;
    private bool? _delivered = false;
    private PeerSession? _session;
    private NetworkAddress? _reachedAt;
    private bool _connectedBefore;
    private int _failedAttempts;

    public PeerSender(
        IPlatform platform, ReplicaOptions options, NodeId peer, NetworkAddress? address, PeerDirectory directory, FolderGuard folders,
        ReplicaInbox inbox, TaskScope scope,
        ILogger logger)
    {
        _platform = platform;
        _options = options;
        _inbox = inbox;
        _scope = scope;
        _logger = logger;
        Peer = peer;
        _address = address;
        _hasFixedRoute = options.DialAddresses.TryGetValue(peer, out NetworkAddress dialled);
        _route = _hasFixedRoute ? new PeerRoute(dialled) : new PeerRoute(address, directory.ConfiguredOf(peer));
        _directory = directory;
        _folders = folders;
        Contact = new PeerContact(peer, folders, logger);
        _jitter = platform.Random.Get($"repl.reconnect.{peer.Value}");
        _ages = platform.Random.Get($"repl.connection-age.{peer.Value}");
        _transferIds = platform.Random.Get($"repl.transfer.{peer.Value}");
        _outbox = new Outbox(platform.Probes.Buggify("repl.small-outbox") ? SmallOutboxBytes : options.OutboxBytesMax);
    }

    public PeerContact Contact { get; }

    public NodeId Peer { get; }

    /// <summary>The peer's address from the membership, or as it reported it; null if neither is known.</summary>
    public NetworkAddress? Address => _address;

    /// <summary>
    /// The address at which this node last reached the peer; null if it never has, or only through a dial address that others cannot use.
    /// </summary>
    public NetworkAddress? ReachedAt
    {
        get
        {
            lock (_gate)
            {
                return _reachedAt;
            }
        }
    }

    public int QueuedBytes => _outbox.QueuedBytes;

    /// <summary>Starts the sender's task in its scope.</summary>
    public void Start() => _scope.Run("send", RunAsync);

    /// <summary>Queues a message, or drops it and reports the peer as unreachable.</summary>
    public void Send(ConsensusMessage message)
    {
        if (!_outbox.TryAdd(new ConsensusPayload(message)))
        {
            _platform.Probes.Reachable("repl.outbox-full");
            Report(unreachable: true, delivered: null);
        }
    }

    /// <summary>Ends the sender's tasks and discards its snapshots.</summary>
    public async Task RetireAsync()
    {
        await _scope.StopAsync(_options.StopLimit);
        Discard();
    }

    /// <summary>Discards the sender's snapshots. Call after its tasks have ended.</summary>
    public void Discard()
    {
        SnapshotTransfer? transfer;
        SnapshotTransfer? kept;
        lock (_gate)
        {
            _retired = true;
            (transfer, kept) = (_transfer, _kept);
            _transfer = null;
            _kept = null;
        }

        transfer?.Dispose();
        kept?.Dispose();
    }

    /// <summary>Returns and clears the report accumulated since the last call.</summary>
    public PeerReport TakeReport()
    {
        // Lock-free fast path, because the loop calls this in every turn.
        if (!_hasReport)
        {
            return default;
        }

        lock (_gate)
        {
            var report = new PeerReport(_unreachable, _delivered);
            _unreachable = false;
            _delivered = null;
            _hasReport = false;
            return report;
        }
    }

    /// <summary>Aborts a connection whose writes or pings stall, and retires one that is old or idle. Call periodically.</summary>
    public void Watch()
    {
        PeerSession? session;
        SnapshotTransfer? expired = null;
        lock (_gate)
        {
            session = _session;
            if (_kept is not null && _platform.Clock.Elapsed() >= _keptUntil)
            {
                expired = _kept;
                _kept = null;
            }
        }

        expired?.Dispose();
        session?.AbortIfStalled(_options.WriteLimit);

        // Close well before the other side's idle timeout.
        session?.RetireIfDue(_options.IdleLimit / 2);
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            while (!HasWork())
            {
                if (!await _outbox.TryWaitAsync(cancellationToken))
                {
                    return;
                }
            }

            NetworkAddress? address = _hasFixedRoute ? _route.Next(null)
                : _route.Next(_directory.DiscoveredOf(Peer), _directory.ClaimedBy(Peer));
            Fallible<bool> served;
            try
            {
                served = await ServeConnectionAsync(address, cancellationToken);
            }
            catch (Exception exception) when (ConnectionFailure.IsExpected(exception) || DeviceFailure.Is(exception))
            {
                // If a state cannot be read, drop the connection, so that the peer does not wait for the rest.
                served = exception;
            }

            if (served.Failure is OperationCanceledException && cancellationToken.IsCancellationRequested)
            {
                return;
            }

            if (served.Value)
            {
                _platform.Probes.Reachable("repl.peer-connection-retired");
                ReplicationLog.PeerConnectionRetired(_logger, Peer, address);
                continue;
            }

            Contact.Failed(address, served.Failure);
            _route.Failed();
            Abandon();
            if (!await _platform.Clock.TryDelayAsync(NextDelay(), cancellationToken))
            {
                return;
            }
        }
    }

    private bool HasWork()
    {
        if (!Contact.IsEstablished && _directory.IsMember(Peer))
        {
            return true;
        }

        lock (_gate)
        {
            return _transfer is not null || _outbox.QueuedBytes > 0;
        }
    }

    // True if the connection was closed in an orderly way, so no sent message can have been lost.
    private async Task<Fallible<bool>> ServeConnectionAsync(NetworkAddress? dialAddress, CancellationToken cancellationToken)
    {
        if (dialAddress is not { } address)
        {
            return new NetworkException(NetworkError.Unreachable, "its address is no longer known");
        }

        var hello = new HandshakeRequest(
            HandshakeRequest.CurrentVersion, HandshakeRole.Peer, _options.Self.Value, Peer.Value, _options.ClusterId,
            _options.Address.ToString(), _folders.Claim);
        var limits = new DialLimits(_options.ConnectLimit, _options.HandshakeLimit, FrameFormat.HandshakePayloadMax);
        Fallible<DialledConnection> attempt = await DialledConnection.TryDialAsync(_platform, address, hello, limits, cancellationToken);
        Contact.Dialled(attempt);
        if (attempt.Failure is { } failure)
        {
            return failure;
        }

        DialledConnection dialled = attempt.Value;
        ScopedTask? reading = null;
        try
        {
            if (dialled.Node != Peer.Value)
            {
                throw new ProtocolException($"{address} is node {dialled.Node}, not node {Peer.Value}: check the member addresses");
            }

            if (_folders.Refuse(Peer, dialled.Folder.GetValueOrDefault()) is { } refusal)
            {
                throw new ProtocolException(refusal);
            }

            var session = new PeerSession(
                dialled, _platform.Clock, _outbox, ConnectionAge.Draw(_options.ConnectionAgeLimit, _ages), _options.PingInterval,
                cancellationToken);
            Enter(session, address);
            reading = _scope.Run("read", session.ReadAsync);
            if (!await PumpAsync(session, cancellationToken))
            {
                return new OperationCanceledException(cancellationToken);
            }

            return !session.IsBroken && await session.FinishAsync(_options.ConnectionRenewalLimit);
        }
        finally
        {
            Leave();
            dialled.Connection.Abort();
            if (reading is not null)
            {
                await reading.Completion;
            }

            await dialled.Connection.DisposeAsync();
        }
    }

    // False if the wait for more frames was cancelled.
    private async Task<bool> PumpAsync(PeerSession session, CancellationToken cancellationToken)
    {
        while (!session.IsBroken && !session.IsRetired)
        {
            if (_outbox.Take() is { } frames)
            {
                session.AddPing(frames);
                await session.WriteAsync(frames);
            }
            else if (TakeTransfer() is { } transfer)
            {
                await StreamAsync(session, transfer, cancellationToken);
            }
            else if (!await _outbox.TryWaitAsync(session, cancellationToken))
            {
                return false;
            }
        }

        return true;
    }

    private void Enter(PeerSession session, NetworkAddress address)
    {
        lock (_gate)
        {
            _session = session;
            _reachedAt = _hasFixedRoute ? null : address;
        }

        _route.Succeeded(address);
        _failedAttempts = 0;
        Contact.Connected(address);
        if (!_hasFixedRoute && address != _address)
        {
            _platform.Probes.Reachable("repl.peer-found-by-discovery");
        }

        if (_connectedBefore)
        {
            _platform.Probes.Reachable("repl.reconnected");
        }

        _connectedBefore = true;
    }

    private void Leave()
    {
        lock (_gate)
        {
            _session = null;
        }
    }

    // Queued messages are stale by the time the peer is reachable again; the core resends after the report.
    private void Abandon()
    {
        _outbox.Take()?.Clear();
        SnapshotTransfer? transfer = TakeTransfer();
        transfer?.Dispose();
        Report(unreachable: true, delivered: transfer is null ? null : false);
    }

    private void Report(bool unreachable, bool? delivered)
    {
        lock (_gate)
        {
            _unreachable |= unreachable;
            _delivered = delivered ?? _delivered;
            _hasReport = true;
        }

        _inbox.Wake();
    }

    private TimeSpan NextDelay()
    {
        int doublings = Math.Min(_failedAttempts++, 16);
        TimeSpan delay = _options.ReconnectDelayMin * (1 << doublings);
        if (delay > _options.ReconnectDelayMax)
        {
            delay = _options.ReconnectDelayMax;
        }

        return delay * (0.5 + (0.5 * _jitter.NextDouble()));
    }
}
