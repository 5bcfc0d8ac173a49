using Microsoft.Extensions.Logging;
using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Discovery;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Node;

/// <summary>The components that a node's event loop drives.</summary>
internal sealed record ReplicaParts
{
    public required ReplicaOptions Options { get; init; }

    public required IProbes Probes { get; init; }

    public required ILogger Logger { get; init; }

    public required IReplicaObserver? Observer { get; init; }

    public ITurnObserver? Turns { get; init; }

    public required ReplicaInbox Inbox { get; init; }

    public required QuietTicks Ticks { get; init; }

    public required StopHandover Stop { get; init; }

    public required ConsensusCore Core { get; init; }

    public required ReplicatedStateMachine Machine { get; init; }

    public required WriteAheadLog Log { get; init; }

    public required StateFlusher Flusher { get; init; }

    public required FileChanges Files { get; init; }

    public required PeerDirectory Peers { get; init; }

    /// <summary>The data folder that the node has locked.</summary>
    public required DataFolder Folder { get; init; }

    public FolderWatch? Watch { get; init; }

    /// <summary>Checks the data folders of peers.</summary>
    public required FolderGuard Folders { get; init; }

    /// <summary>Announces this node's role; null without discovery.</summary>
    public required DiscoveryService? Discovery { get; init; }

    public required TimeProvider Clock { get; init; }

    public required PublishedStatus Status { get; init; }
}
