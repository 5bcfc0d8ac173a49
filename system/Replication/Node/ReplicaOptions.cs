using System.Collections.Immutable;
using System.Text;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Access;
using SimGraph.Replication.StateMachine;
using SimGraph.Replication.Wire;
using SimGraph.Runtime.Network;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>Options for a node of a cluster, checked by <see cref="Validate"/>.</summary>
public sealed record ReplicaOptions
{
    public required NodeId Self { get; init; }

    /// <summary>
    /// The voters of a new cluster, including this node, each with its address for peers and clients. They wait until one is told to
    /// found the cluster; from then on, its log defines the membership. Empty for a node that will be added to a running cluster.
    /// </summary>
    public required ImmutableSortedDictionary<NodeId, NetworkAddress> Members { get; init; }

    /// <summary>
    /// Priorities of <see cref="Members"/>; 0 for those not listed. The member with the highest priority should lead, if its log is up to
    /// date.
    /// </summary>
    public ImmutableSortedDictionary<NodeId, byte> Priorities { get; init; } = ImmutableSortedDictionary<NodeId, byte>.Empty;

    /// <summary>
    /// Additional voters of a new cluster, known only by id; <see cref="Discovery"/> finds their addresses. Must be the same on every node,
    /// like <see cref="Members"/>. May include this node if it has an <see cref="AdvertisedAddress"/>.
    /// </summary>
    public ImmutableSortedSet<NodeId> VotersToFind { get; init; } = [];

    /// <summary>
    /// How this node announces itself and finds members that are not at their address in the membership; null disables discovery.
    /// </summary>
    public NodeDiscoveryOptions? Discovery { get; init; }

    /// <summary>
    /// The address at which other nodes reach this one, if it differs from its address in <see cref="Members"/>. Other nodes learn it
    /// through <see cref="Discovery"/>.
    /// </summary>
    public NetworkAddress? AdvertisedAddress { get; init; }

    /// <summary>
    /// For lease reads, how much faster one machine's monotonic clock may run than another's: 0.01 is one percent. Must be the same on
    /// every member. If null, a lease read is confirmed by a round of heartbeats, like any other read. The clock must include the time
    /// during which its machine is suspended, as the real platform's clock does. It cannot if a hypervisor pauses a virtual machine without
    /// notifying the guest; leave this null there.
    /// </summary>
    public double? LeaseDriftBound { get; init; }

    /// <summary>
    /// Lets this node vote as usual while its <see cref="ReplicaStatus.UncertainTerm"/> would have this value. For a cluster that cannot
    /// elect a leader because a voter is gone for good. It also lets a sole voter start whose last write is damaged, or whose log is gone.
    /// Unless the write was only torn, acknowledged writes may be lost.
    /// </summary>
    public ulong AcceptedCutTerm { get; init; }

    /// <summary>
    /// The acknowledgement for writes whose clients do not choose one. The current leader's setting applies, so use the same value on every
    /// member. Default Quorum.
    /// </summary>
    public WriteAcknowledgement DefaultAcknowledgement { get; init; } = WriteAcknowledgement.Quorum;

    /// <summary>
    /// For a write that all members must acknowledge: how long the leader waits for them after applying it, before it reports an unknown
    /// outcome. Default 10 s.
    /// </summary>
    public TimeSpan AcknowledgeAllLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long either side keeps an interrupted snapshot for resumption, and how long a state stays frozen for a silent backup client.
    /// Default 30 s.
    /// </summary>
    public TimeSpan SnapshotKeepLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Name of the cluster; nodes and clients of other clusters are refused.</summary>
    public string ClusterId { get; init; } = "simgraph";

    /// <summary>The address to listen on, if it differs from the address at which other nodes reach this one.</summary>
    public NetworkAddress? ListenAddress { get; init; }

    /// <summary>
    /// Addresses to dial for peers that this node cannot reach at their address in <see cref="Members"/>, because of NAT, a tunnel or a
    /// proxy. Leader hints for clients still use the member's address.
    /// </summary>
    public ImmutableSortedDictionary<NodeId, NetworkAddress> DialAddresses { get; init; } =
        ImmutableSortedDictionary<NodeId, NetworkAddress>.Empty;

    /// <summary>Time between a leader's heartbeats. Default 1 s.</summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// How long a follower waits for its leader before it campaigns, plus random jitter of up to the same length. Default 5 s.
    /// </summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The state is made durable, and the log compacted, after this many applied entries. Default 10,000.</summary>
    public int FlushEntries { get; init; } = 10_000;

    /// <summary>
    /// Maximum size of the log entries held in memory. The larger the entries, the earlier the state is made durable and the log compacted.
    /// A leader that still reaches the limit answers writes with "busy". Default 256 MiB.
    /// </summary>
    public long LogBytesMax { get; init; } = 256L * 1024 * 1024;

    /// <summary>Largest snapshot accepted from a peer; it is written to disk as it arrives. Default 64 GiB.</summary>
    public long SnapshotBytesMax { get; init; } = 64L * 1024 * 1024 * 1024;

    /// <summary>Size of one snapshot chunk. Default 256 KiB.</summary>
    public int SnapshotChunkBytes { get; init; } = 256 * 1024;

    /// <summary>Largest encoded command or query of a client. Default 1 MiB + 64 KiB.</summary>
    public int RequestBytesMax { get; init; } = (1024 + 64) * 1024;

    /// <summary>Maximum size of the entries in one message to a follower; one entry always fits. Default 512 KiB.</summary>
    public int AppendBytesMax { get; init; } = 512 * 1024;

    /// <summary>Largest payload of a frame. Default 4 MiB.</summary>
    public int FramePayloadMax { get; init; } = FrameFormat.DefaultPayloadMax;

    /// <summary>Timeout for connecting to a peer. Default 5 s.</summary>
    public TimeSpan ConnectLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Timeout for a handshake, on either side. Default 5 s.</summary>
    public TimeSpan HandshakeLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long one write, or the answer to a ping, may take before the connection counts as dead. Default 10 s.</summary>
    public TimeSpan WriteLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Idle time after which an accepted connection is closed. An outgoing connection to a peer is closed after half of it. Default 5 min.
    /// </summary>
    public TimeSpan IdleLimit { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Maximum age of a peer or client connection. Each one is closed at a random age between three quarters of this and this, and may be
    /// reopened. Default 1 h.
    /// </summary>
    public TimeSpan ConnectionAgeLimit { get; init; } = TimeSpan.FromHours(1);

    /// <summary>
    /// How long a connection that has reached its maximum age may take to answer its pending requests and close, before it is aborted.
    /// Default 30 s.
    /// </summary>
    public TimeSpan ConnectionRenewalLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Delay after the first failed connection to a peer; doubles up to <see cref="ReconnectDelayMax"/>, with jitter. Default 50 ms.
    /// </summary>
    public TimeSpan ReconnectDelayMin { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Maximum delay between two attempts to reach a peer. Default 1 s.</summary>
    public TimeSpan ReconnectDelayMax { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a stop waits for the event loop and, in each scope, for tasks to end. Default 5 s.</summary>
    public TimeSpan StopLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long a stop waits for clients to read their last responses. Default 500 ms.</summary>
    public TimeSpan DrainLimit { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>Maximum number of events queued for the loop; at the limit, producers wait. Default 1,024.</summary>
    public int InboxEventsMax { get; init; } = 1024;

    /// <summary>
    /// Maximum size of the requests and messages queued for the loop; at the limit, producers wait. It also limits the unanswered queries,
    /// and the results that wait for all members. Default 64 MiB.
    /// </summary>
    public long InboxBytesMax { get; init; } = 64L * 1024 * 1024;

    /// <summary>Maximum bytes queued for one peer; further messages are dropped. Default 8 MiB.</summary>
    public int OutboxBytesMax { get; init; } = 8 * 1024 * 1024;

    /// <summary>Maximum number of unanswered requests per client connection; at the limit, no more are read. Default 256.</summary>
    public int PipelinedRequestsMax { get; init; } = 256;

    /// <summary>Maximum number of client connections. Default 1,024.</summary>
    public int ClientConnectionsMax { get; init; } = 1024;

    /// <summary>Maximum number of accepted connections with a handshake in progress. Default 64.</summary>
    public int PendingHandshakesMax { get; init; } = 64;

    /// <summary>Maximum number of states frozen for backups at a time. Default 2.</summary>
    public int BackupsMax { get; init; } = 2;

    /// <summary>Folder of the write-ahead log on the platform's disk.</summary>
    public string LogDirectory { get; init; } = "log";

    /// <summary>The state machine and its tree on the platform's disk.</summary>
    public StateMachineOptions State { get; init; } = new();

    /// <summary>
    /// Memory for the large frames of all client connections. At the limit, a request waits unread, and a query is answered with "busy".
    /// </summary>
    internal long ClientBytesMax { get; init; } = 256L * 1024 * 1024;

    /// <summary>The size of the buffers that a client connection keeps, outside <see cref="ClientBytesMax"/>.</summary>
    internal int ClientBufferBytes => (int)Math.Clamp(ClientBytesMax / ClientConnectionsMax, 1024, 64 * 1024);

    /// <summary>The consensus core's unit of time: half a heartbeat.</summary>
    public TimeSpan TickInterval => HeartbeatInterval / HeartbeatTicks;

    /// <summary>
    /// Upper bound on the time until a stop completes or reports the tasks that are still alive, whatever the peers and the disk do. It
    /// includes waiting for a concurrent start or stop to close everything. By default 71 s, or 91 s with discovery.
    /// </summary>
    public TimeSpan StopBound => 2 * CloseBound;

    /// <summary>
    /// Covers stopping, in sequence: the loop, clients, discovery (up to two timeouts), connections, peers, a partly received state, the
    /// log, the state machine, and the remaining tasks.
    /// </summary>
    internal TimeSpan CloseBound => ((Discovery is null ? 7 : 9) * StopLimit) + DrainLimit;

    /// <summary>How long a stopping leader waits for a successor. It is a part of the <see cref="StopLimit"/> of the loop.</summary>
    internal TimeSpan HandoverLimit => (ElectionTimeout < StopLimit ? ElectionTimeout : StopLimit) / 2;

    /// <summary>
    /// How long the state may complete none of its work before a leader hands over. Disks are no faster with a short election timeout, so
    /// there is a minimum.
    /// </summary>
    internal TimeSpan HangLimit => TimeSpan.FromSeconds(Math.Max(5, 3 * ElectionTimeout.TotalSeconds));

    internal TimeSpan FolderCheckInterval => TimeSpan.FromSeconds(Math.Max(1, 2 * HeartbeatInterval.TotalSeconds));

    internal const int HeartbeatTicks = 2;

    // The log and the tree time out before the node does, so that the node can report which of them is stuck.
    internal WriteAheadLogOptions Log => new() { Directory = LogDirectory, StopLimit = StopLimit * 0.8 };

    internal StateMachineOptions EffectiveState =>
        State with { Tree = State.Tree with { StopLimit = StopLimit * 0.8, YieldBeforeReads = true } };

    // The log holds the entries applied since the second-to-last flush, plus those applied during a flush. This threshold keeps all of them
    // within half of the log, so that it is not crowded.
    internal long FlushBytes => Math.Max(1, LogBytesMax / 8);

    internal long UncommittedBytesMax => Math.Clamp(LogBytesMax / 2, 1, 64L * 1024 * 1024);

    // Frequent enough to detect a dead connection soon after the timeout, but no more, because each ping costs both sides a read.
    internal TimeSpan PingInterval => HeartbeatInterval > WriteLimit / 4 ? HeartbeatInterval : WriteLimit / 4;

    internal int ElectionTimeoutTicks => (int)Math.Ceiling(ElectionTimeout / TickInterval);

    internal NetworkAddress EffectiveListenAddress => ListenAddress ?? Address;

    internal NetworkAddress Address => AdvertisedAddress ?? Members[Self];

    internal Membership InitialMembership =>
        new(
            Members.Select(member => new Member(member.Key, member.Value.ToString(), Priorities.GetValueOrDefault(member.Key)))
                .Concat(VotersToFind.Select(node => new Member(node, string.Empty, Priorities.GetValueOrDefault(node)))),
            []);

    /// <summary>Set by <see cref="ReplicaNode.Protect"/>; null if the ports are open to all.</summary>
    internal IPortGuard? Guard { get; init; }

    /// <summary>Set by <see cref="ReplicaNode.TellToFound"/>.</summary>
    internal CancellationToken? FoundsUntil { get; init; }

    internal MemberKey Key => Guard?.Key ?? MemberKey.None;

    /// <summary>Throws if the options are invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(Self.Value >= 1, $"Self is {Self.Value}; nodes are numbered from 1");
        Require(
            VotersToFind.IsEmpty || Discovery is not null,
            "VotersToFind names voters without addresses, and there is no Discovery to find them");
        Require(
            !VotersToFind.Contains(Self) || AdvertisedAddress is not null,
            $"Self, node {Self.Value}, is among VotersToFind and has no AdvertisedAddress: no other node could find it");
        Require(VotersToFind.IsEmpty || VotersToFind[0].Value >= 1, "VotersToFind: nodes are numbered from 1");
        Require(!Members.Keys.Any(VotersToFind.Contains), "a node is among both Members and VotersToFind");
        Require(
            Members.ContainsKey(Self) || VotersToFind.Contains(Self)
                || (Members.IsEmpty && VotersToFind.IsEmpty && AdvertisedAddress is not null),
            $"Self, node {Self.Value}, is not among the members: add it with its address, or give only an AdvertisedAddress to join "
                + "a running cluster");
        Require(Members.Count + VotersToFind.Count <= Membership.VotersMax, $"Members names more than {Membership.VotersMax} voters");
        foreach (KeyValuePair<NodeId, NetworkAddress> member in Members)
        {
            Require(member.Key.Value >= 1, $"member {member.Key.Value}: nodes are numbered from 1");
            Require(!string.IsNullOrEmpty(member.Value.Host), $"member {member.Key.Value} has no host");
            Require(
                Encoding.UTF8.GetByteCount(member.Value.ToString()) <= Membership.AddressBytesMax,
                $"the address of member {member.Key.Value} is longer than {Membership.AddressBytesMax} bytes");
        }

        foreach (KeyValuePair<NodeId, NetworkAddress> dialled in DialAddresses)
        {
            Require(dialled.Key.Value >= 1, $"DialAddresses names node {dialled.Key.Value}; nodes are numbered from 1");
            Require(dialled.Key != Self, $"DialAddresses names node {dialled.Key.Value}, which is this node: it dials only others");
            Require(!string.IsNullOrEmpty(dialled.Value.Host), $"DialAddresses gives node {dialled.Key.Value} no host");
        }

        Require(!string.IsNullOrEmpty(ClusterId), "ClusterId is empty");
        Require(
            Encoding.UTF8.GetByteCount(ClusterId) <= HandshakeRequest.ClusterIdBytesMax,
            $"ClusterId is longer than {HandshakeRequest.ClusterIdBytesMax} bytes");
        Discovery?.Validate(this);
        ValidateTimes();
        ValidateSizes();
        State.Validate();
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"replica options: {message}");
        }
    }

    private void ValidateTimes()
    {
        Require(HeartbeatInterval >= TimeSpan.FromMilliseconds(2), "HeartbeatInterval is below 2 ms");
        Require(
            ElectionTimeout >= 2 * HeartbeatInterval,
            "ElectionTimeout is below two heartbeat intervals: one late heartbeat would start an election");
        Require(ConnectLimit > TimeSpan.Zero, "ConnectLimit is not positive");
        Require(HandshakeLimit > TimeSpan.Zero, "HandshakeLimit is not positive");
        Require(WriteLimit > TimeSpan.Zero, "WriteLimit is not positive");
        Require(IdleLimit > HeartbeatInterval, "IdleLimit is not above the heartbeat interval");
        Require(ConnectionAgeLimit > HeartbeatInterval, "ConnectionAgeLimit is not above the heartbeat interval");
        Require(ConnectionRenewalLimit > TimeSpan.Zero, "ConnectionRenewalLimit is not positive");
        Require(ReconnectDelayMin > TimeSpan.Zero, "ReconnectDelayMin is not positive");
        Require(ReconnectDelayMax >= ReconnectDelayMin, "ReconnectDelayMax is below ReconnectDelayMin");
        Require(StopLimit > TimeSpan.Zero, "StopLimit is not positive");
        Require(DrainLimit > TimeSpan.Zero, "DrainLimit is not positive");
        Require(SnapshotKeepLimit > TimeSpan.Zero, "SnapshotKeepLimit is not positive");
        Require(
            DefaultAcknowledgement is WriteAcknowledgement.Asynchronous or WriteAcknowledgement.Quorum or WriteAcknowledgement.All,
            "DefaultAcknowledgement is none of Asynchronous, Quorum and All");
        Require(AcknowledgeAllLimit > TimeSpan.Zero, "AcknowledgeAllLimit is not positive");
        Require(LeaseDriftBound is null or (>= 0 and <= 10), "LeaseDriftBound is not between 0 and 10, or null for no leases");
    }

    private void ValidateSizes()
    {
        Require(FlushEntries >= 1, "FlushEntries is below 1");
        Require(SnapshotBytesMax >= 1, "SnapshotBytesMax is below 1");
        Require(RequestBytesMax >= 1, "RequestBytesMax is below 1");
        Require(LogBytesMax >= RequestBytesMax, "LogBytesMax does not hold one request of RequestBytesMax");
        Require(AppendBytesMax >= 1, "AppendBytesMax is below 1");
        Require(
            (long)FramePayloadMax >= (2L * RequestBytesMax) + AppendBytesMax + (64 * 1024),
            "FramePayloadMax does not hold AppendBytesMax and two requests of RequestBytesMax");
        Require(FramePayloadMax <= 256 * 1024 * 1024, "FramePayloadMax is above 256 MiB");
        Require(
            SnapshotChunkBytes >= 1 && SnapshotChunkBytes <= FramePayloadMax, "SnapshotChunkBytes is not between 1 and FramePayloadMax");
        Require(InboxEventsMax >= 1, "InboxEventsMax is below 1");
        Require(InboxBytesMax >= 1, "InboxBytesMax is below 1");
        Require(OutboxBytesMax >= 1, "OutboxBytesMax is below 1");
        Require(PipelinedRequestsMax >= 1, "PipelinedRequestsMax is below 1");
        Require(ClientConnectionsMax >= 1, "ClientConnectionsMax is below 1");
        Require(BackupsMax >= 0, "BackupsMax is negative");
        Require(PendingHandshakesMax >= 1, "PendingHandshakesMax is below 1");
    }
}
