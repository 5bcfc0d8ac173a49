using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Peers;

/// <summary>One accepted connection, as its registry sees it.</summary>
internal sealed class InboundConnection(IConnection connection, long number, TimeProvider clock, TimeSpan ageTimeout)
{
    private readonly long _accepted = clock.GetTimestamp();
    private long _lastActivity = clock.GetTimestamp();
    private volatile bool _holdsState;
    private volatile bool _holdsMemory;
    private volatile ClientLink? _client;

    public IConnection Connection => connection;

    /// <summary>Order of acceptance.</summary>
    public long Number => number;

    /// <summary>The peer at the other end, once known.</summary>
    public NodeId? Peer { get; set; }

    /// <summary>The client at the other end, once known to be one. Other tasks read it outside the registry's lock.</summary>
    public ClientLink? Client
    {
        get => _client;
        set => _client = value;
    }

    /// <summary>Whether a state is frozen for the other end, which shortens the idle timeout.</summary>
    public bool HoldsState
    {
        get => _holdsState;
        set => _holdsState = value;
    }

    /// <summary>Whether a request that is still arriving holds memory for which other clients may wait.</summary>
    public bool HoldsMemory
    {
        get => _holdsMemory;
        set => _holdsMemory = value;
    }

    /// <summary>Records activity from the other end.</summary>
    public void Touch() => Volatile.Write(ref _lastActivity, clock.GetTimestamp());

    /// <summary>
    /// Ends the connection if it is idle, stalled, too old or revoked. An idle or old client first gets its answers. A peer closes its own
    /// connection in time, so one that is overdue is aborted. Returns true if this call retired the connection.
    /// </summary>
    public bool EndIfDue(ReplicaOptions options)
    {
        TimeSpan silence = clock.GetElapsedTime(Volatile.Read(ref _lastActivity));
        bool isIdle = silence > options.IdleLimit;
        TimeSpan age = clock.GetElapsedTime(_accepted);
        if (Client is { } client)
        {
            client.AbortIfStalled(options.WriteLimit, options.ConnectionRenewalLimit);
            if ((HoldsState && silence > options.SnapshotKeepLimit) || (HoldsMemory && silence > options.WriteLimit)
                || client.Permit is { IsRevoked: true })
            {
                connection.Abort();
            }

            // A client that is fetching a state would have to restart, so its connection may exceed the age limit.
            return (isIdle || age > ageTimeout) && !HoldsState && client.TryRetire();
        }

        if (isIdle || age > options.ConnectionAgeLimit + options.ConnectionRenewalLimit)
        {
            connection.Abort();
        }

        return false;
    }
}
