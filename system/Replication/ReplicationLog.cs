using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime.Network;
using SimGraph.Storage;

namespace SimGraph.Replication;

/// <summary>The log messages of this project; event ids 5000 to 5999.</summary>
internal static partial class ReplicationLog
{
    public const string OtherFolderText = "its log names another data folder as its own: this one has replaced a lost one, or has lost "
        + "its file 'identity'. " + DamageAdvice.Text;

    [LoggerMessage(EventId = 5001, Level = LogLevel.Information, Message = "Node {Node} listens at {Address}, state at entry {Applied}, "
        + "log from {Start} with {Entries} entries, term {Term}")]
    public static partial void Started(
        ILogger logger, NodeId node, NetworkAddress address, ulong applied, ulong start, int entries, ulong term);

    [LoggerMessage(EventId = 5002, Level = LogLevel.Information, Message = "Node {Node} stopped")]
    public static partial void Stopped(ILogger logger, NodeId node);

    [LoggerMessage(EventId = 5003, Level = LogLevel.Critical, Message = "Node {Node} stops: it cannot continue safely")]
    public static partial void Fatal(ILogger logger, NodeId node, Exception exception);

    [LoggerMessage(EventId = 5004, Level = LogLevel.Information, Message = "Node {Node} is {Role} in term {Term}, leader {Leader}")]
    public static partial void RoleChanged(ILogger logger, NodeId node, ConsensusRole role, ulong term, NodeId? leader);

    [LoggerMessage(EventId = 5005, Level = LogLevel.Information, Message = "State at entry {Index} is durable")]
    public static partial void StateFlushed(ILogger logger, ulong index);

    [LoggerMessage(EventId = 5006, Level = LogLevel.Information, Message = "Snapshot at entry {Index} installed, {Bytes} bytes")]
    public static partial void SnapshotInstalled(ILogger logger, ulong index, long bytes);

    [LoggerMessage(EventId = 5007, Level = LogLevel.Warning,
        Message = "The state at entry {Index} could not be written to disk; the log is kept, and the write is repeated later")]
    public static partial void StateNotFlushed(ILogger logger, ulong index, Exception exception);

    [LoggerMessage(
        EventId = 5008, Level = LogLevel.Information, Message = "Node {Node} follows the membership of entry {Index}: {Membership}")]
    public static partial void MembershipChanged(ILogger logger, NodeId node, Membership membership, ulong index);

    [LoggerMessage(EventId = 5009, Level = LogLevel.Warning,
        Message = "Node {Node} may have lost its last entries of term {Term}, and only other voters can restore them. Until a leader has "
            + "reached it, its vote counts only if all voters agree. If a voter is gone for good, see --accept-cut-log")]
    public static partial void VoteIsUncertain(ILogger logger, NodeId node, ulong term);

    [LoggerMessage(EventId = 5012, Level = LogLevel.Information,
        Message = "Node {Node} has an empty data folder, and waits for its cluster. To create a new cluster, run once: "
            + "simgraph-server init --from {Address}")]
    public static partial void FolderIsEmpty(ILogger logger, NodeId node, NetworkAddress address);

    [LoggerMessage(EventId = 5013, Level = LogLevel.Error,
        Message = "Node {Node} has lost acknowledged entries up to term {Term}: its folder is an older copy, or its disk ignores flushes. "
            + "Until a leader has restored them, its vote counts only if all voters agree")]
    public static partial void LossNoticed(ILogger logger, NodeId node, ulong term);

    [LoggerMessage(EventId = 5014, Level = LogLevel.Error, Message = "The loss or the newest writes could not be recorded")]
    public static partial void StateNotSaved(ILogger logger, Exception exception);

    [LoggerMessage(EventId = 5015, Level = LogLevel.Warning, Message = "Node {Node} cannot vote, because " + OtherFolderText)]
    public static partial void FolderIsAnother(ILogger logger, NodeId node);

    [LoggerMessage(EventId = 5010, Level = LogLevel.Warning,
        Message = "Node {Node} votes as usual because of --accept-cut-log, although it may have lost its last entries of term {Term}")]
    public static partial void CutAccepted(ILogger logger, NodeId node, ulong term);

    [LoggerMessage(EventId = 5011, Level = LogLevel.Warning,
        Message = "--accept-cut-log {Term} has no effect, because the last cut of the log of node {Node} was not in that term")]
    public static partial void NoCutToAccept(ILogger logger, NodeId node, ulong term);

    [LoggerMessage(EventId = 5101, Level = LogLevel.Information, Message = "Connected to node {Peer} at {Address}")]
    public static partial void PeerConnected(ILogger logger, NodeId peer, NetworkAddress address);

    [LoggerMessage(EventId = 5102, Level = LogLevel.Information, Message = "Connection to node {Peer} at {Address} failed: {Reason}")]
    public static partial void PeerFailed(ILogger logger, NodeId peer, NetworkAddress? address, string reason);

    [LoggerMessage(EventId = 5103, Level = LogLevel.Debug, Message = "Snapshot at entry {Index} sent to node {Peer}, {Bytes} bytes")]
    public static partial void SnapshotSent(ILogger logger, NodeId peer, ulong index, long bytes);

    [LoggerMessage(EventId = 5104, Level = LogLevel.Debug,
        Message = "Connection to node {Peer} at {Address} was closed because it was old or idle")]
    public static partial void PeerConnectionRetired(ILogger logger, NodeId peer, NetworkAddress? address);

    [LoggerMessage(EventId = 5105, Level = LogLevel.Error, Message = "Node {Peer} refuses this node: {Reason}")]
    public static partial void RefusedByPeer(ILogger logger, NodeId peer, string reason);

    [LoggerMessage(EventId = 5201, Level = LogLevel.Warning, Message = "Accepting a connection failed: {Reason}")]
    public static partial void AcceptFailed(ILogger logger, string reason);

    [LoggerMessage(EventId = 5202, Level = LogLevel.Warning, Message = "Refused {Address}: {Reason}")]
    public static partial void Refused(ILogger logger, NetworkAddress address, string reason);

    [LoggerMessage(EventId = 5203, Level = LogLevel.Debug, Message = "Connection from {Address} ended: {Reason}")]
    public static partial void InboundEnded(ILogger logger, NetworkAddress address, string reason);

    [LoggerMessage(EventId = 5204, Level = LogLevel.Warning,
        Message = "The snapshot of node {Peer} could not be stored; this node lags until a later transfer succeeds")]
    public static partial void SnapshotNotReceived(ILogger logger, NodeId peer, Exception exception);
}
