// Divides the heap among everything that grows with the load. With 512 MiB, the shares for requests and data add up to about 390 MiB; the
// rest is for the state machine, its caches and the connections. No share affects the result of a command, so members may have different
// heaps.

using SimGraph.Http;
using SimGraph.Query;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;

namespace SimGraph.Server;

/// <summary>Fits the limits of a server's parts to its heap.</summary>
internal sealed class MemoryShares(long heapBytes)
{
    private const long MiB = 1024 * 1024;

    /// <summary>For a limit that must hold a few of the largest commands, however small the heap is.</summary>
    private const long ShareMin = 4 * MiB;

    /// <summary>Each HTTP connection may buffer a request's headers, and a part of its body and of its response.</summary>
    public long HttpConnectionsMax => Math.Max(1024, heapBytes / (256 * 1024));

    public long HttpHeadBytesMax => Share(16);

    /// <summary>Each stream of such a connection may hold the longest headers, in UTF-16.</summary>
    public long Http2ConnectionsMax => Math.Max(8, heapBytes / (32 * MiB));

    /// <summary>For the messages of all peers on one of the ports of --publish.</summary>
    public long PublishPortBytesMax => Share(16);

    public ChangeFeedOptions Changes => new() { QueueBytesMax = Share(32) };

    /// <summary>The heap is that of DOTNET_GCHeapHardLimit, three quarters of a container's limit, or the memory of the machine.</summary>
    public static MemoryShares OfProcess() => new(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    public HttpOptions Fit(HttpOptions http) => http with
    {
        MemoryBytesMax = Share(4),
        Queries = Fit(http.Queries),
    };

    public ReplicaOptions Fit(ReplicaOptions node) => node with
    {
        LogBytesMax = Math.Min(node.LogBytesMax, Share(8)),
        InboxBytesMax = Math.Min(node.InboxBytesMax, Share(64)),
        ClientBytesMax = Share(32),
        State = Fit(node.State),
    };

    // The queues of message sockets count messages, each of which may be a command of 1 MiB.
    public PublisherOptions Fit(PublisherOptions publisher) => publisher with
    {
        BacklogBytesMax = Math.Min(publisher.BacklogBytesMax, Share(16)),
        PublishedEntryBytesMax = Share(64) / publisher.HighWaterMark,
        ForwardsMax = CommandsIn(Share(64), publisher.ForwardsMax),
    };

    public ReadReplicaOptions Fit(ReadReplicaOptions replica) => replica with
    {
        HighWaterMark = CommandsIn(Share(16), replica.HighWaterMark),
        InboxMax = CommandsIn(Share(16), replica.InboxMax),
        State = Fit(replica.State),
    };

    private static int CommandsIn(long bytes, int countMax) => (int)Math.Min(countMax, bytes / MiB);

    // A query gets half of the requests' share, because it reserves up to as much again for collections that grow. The counts that stand
    // for memory keep their default proportion to it.
    private QueryOptions Fit(QueryOptions queries)
    {
        long bytes = Math.Max(queries.MemoryMax, Share(8));
        return queries with
        {
            MemoryMax = bytes,
            VisitedMax = (int)Math.Min(bytes / 64, 1 << 28),
            GroupsMax = (int)Math.Min(bytes / 1024, 1 << 28),
            VectorIndexBytesMax = Math.Max(ShareMin, (heapBytes - (256 * MiB)) / 8),
        };
    }

    private StateMachineOptions Fit(StateMachineOptions state) => state with { Tree = state.Tree with { OpenTableBytesMax = Share(16) } };

    private long Share(int divisor) => Math.Max(ShareMin, heapBytes / divisor);
}
