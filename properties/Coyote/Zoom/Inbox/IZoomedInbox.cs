using SimGraph.Replication.Node;

namespace SimGraph.Coyote.Tests.Zoom.Inbox;

/// <summary>The real inbox, or a defective one.</summary>
internal interface IZoomedInbox
{
    bool TryPost(ReplicaEvent occurred);

    /// <summary>Adds an event, waiting if the inbox is full.</summary>
    Task<bool> PostAsync(ReplicaEvent occurred, CancellationToken cancellationToken);

    /// <summary>Requests a turn of the event loop.</summary>
    void Wake();

    void PostTick();

    bool TakeTick();

    Task<bool> WaitAsync();

    bool TryReceive(out ReplicaEvent occurred);

    void Close();
}
