using SimGraph.Posix;

namespace SimGraph.Hosting.Guest.Runtime.Files;

/// <summary>
/// The event queue on which the framework's socket thread waits. It is edge-triggered, matching the framework's use of epoll.
/// </summary>
internal sealed class EventPort
{
    private readonly Queue<(nint Data, SocketEvents Events)> _pending = new();

    public bool HasEvents => _pending.Count > 0;

    public void Add(nint data, SocketEvents events) => _pending.Enqueue((data, events));

    public bool TryTake(out nint data, out SocketEvents events)
    {
        bool any = _pending.TryDequeue(out (nint Data, SocketEvents Events) next);
        (data, events) = next;
        return any;
    }
}
