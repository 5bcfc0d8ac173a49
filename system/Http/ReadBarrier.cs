// The read-index method for followers (dissertation, section 6.4): ask the leader for an index that includes every acknowledged write, and
// wait until this node has applied it. One round runs at a time, and serves all requests that arrived before it began. It cannot serve a
// later one, because the leader may have chosen the index before that request's own write.
//
// A round belongs to the request that runs it. If that request ends, the next one in line begins a new round.

using SimGraph.Replication.Node;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Http;

/// <summary>Makes reads of a member's own graph linearizable. Thread-safe.</summary>
internal sealed class ReadBarrier(ReplicaNode node, ClientPool clients)
{
    private readonly AsyncLock _turn = new();
    private long _begun;
    private long _completed;

    /// <summary>Waits until the node's graph includes every write that was acknowledged before the call.</summary>
    public async Task PassAsync(CancellationToken cancellation)
    {
        long begunBefore = Interlocked.Read(ref _begun);
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellation);
        if (_completed <= begunBefore)
        {
            long round = Interlocked.Increment(ref _begun);
            ulong index = await clients.UseAsync(client => client.ReadIndexAsync(cancellation), cancellation);
            await node.WaitUntilAppliedAsync(index, cancellation);
            _completed = round;
        }
    }
}
