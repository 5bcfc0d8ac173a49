using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Concurrency;

namespace SimGraph.Replication.Node;

/// <summary>
/// The event loop's queue. A full queue blocks its producers, which applies backpressure to their connections. Thread-safe, one reader.
/// </summary>
internal sealed class ReplicaInbox
{
    private readonly Mailbox<ReplicaEvent> _events;
    private int _wakePosted;
    private int _tickDue;
    private ulong _announcedIndex;

    /// <param name="capacity">Maximum number of queued events.</param>
    /// <param name="bytesMax">Maximum size of the queued events; one event always fits.</param>
    public ReplicaInbox(int capacity, long bytesMax = long.MaxValue) =>
        _events = new Mailbox<ReplicaEvent>(capacity, bytesMax, static occurred => occurred.Bytes);

    public int Count => _events.Count;

    public bool IsClosed => _events.IsClosed;

    /// <summary>The newest entry that a peer has called committed. This node may not have received it.</summary>
    public ulong AnnouncedIndex => Volatile.Read(ref _announcedIndex);

    /// <summary>Raises <see cref="AnnouncedIndex"/>. A concurrent call may lower it again, until the leader's next message.</summary>
    public void Announce(ulong committed)
    {
        if (committed > AnnouncedIndex)
        {
            Volatile.Write(ref _announcedIndex, committed);
        }
    }

    /// <summary>Adds an event if there is room; false when full or closed.</summary>
    public bool TryPost(in ReplicaEvent occurred) => _events.TryPost(occurred);

    /// <summary>Adds an event, waiting for room; false when closed.</summary>
    public async Task<bool> PostAsync(ReplicaEvent occurred, CancellationToken cancellationToken) =>
        _events.TryPost(occurred) || await _events.PostAsync(occurred, cancellationToken);

    /// <summary>Makes the loop check the flags outside the queue. Calls are coalesced until it does.</summary>
    public void Wake()
    {
        if (Interlocked.Exchange(ref _wakePosted, 1) == 0)
        {
            // A failed post is harmless: if the queue is full, the loop has another turn coming, and if it is closed, the loop is ending.
            _events.TryPost(default);
        }
    }

    /// <summary>
    /// Posts a clock tick. A delayed loop gets one tick, not all that it missed, because time spent on a slow disk must not count as
    /// silence from the leader.
    /// </summary>
    public void PostTick()
    {
        Volatile.Write(ref _tickDue, 1);
        Wake();
    }

    /// <summary>
    /// Takes the due tick, if any. Call it after the turn has drained the queue and before it checks other flags: any later <see
    /// cref="Wake"/> starts another turn. If it were called at the start of the turn, the turn could consume the event of such a wake, and
    /// later wakes would assume that the event is still queued.
    /// </summary>
    public bool TakeTick()
    {
        Interlocked.Exchange(ref _wakePosted, 0);
        return Interlocked.Exchange(ref _tickDue, 0) == 1;
    }

    /// <summary>Waits for the next turn; false when closed and empty. Pass the result to <see cref="EndWait"/>.</summary>
    public Task<bool> WaitAsync(CancellationToken cancellationToken) => _events.WaitForItemAsync(cancellationToken);

    /// <summary>Checks the token again after a wait, so that a cancelled loop does not begin another turn.</summary>
    public static bool EndWait(bool hasTurn, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return hasTurn;
    }

    public bool TryReceive(out ReplicaEvent occurred) => _events.TryReceive(out occurred);

    /// <summary>Refuses new events; queued ones can still be received.</summary>
    public void Close() => _events.Close();

    /// <summary>Closes the queue when its reader ends. Queued inspections are refused, because their callers wait for them.</summary>
    /// <returns>The snapshots of the dropped events, which the caller must abandon.</returns>
    public List<StagedState> Abandon()
    {
        Close();
        var snapshots = new List<StagedState>();
        while (TryReceive(out ReplicaEvent dropped))
        {
            dropped.Inspection?.Refuse();
            if (dropped.Snapshot is { } snapshot)
            {
                snapshots.Add(snapshot);
            }
        }

        return snapshots;
    }
}
