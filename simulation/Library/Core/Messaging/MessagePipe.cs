using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;

namespace SimGraph.Simulation.Messaging;

/// <summary>
/// A socket's queues and state for one peer. On the connecting side it outlives the connection. On the binding side it lasts until the
/// connection has ended and all incoming messages have been received.
/// </summary>
internal sealed class MessagePipe(bool outlivesConnection, MessageCredit sending, MessageCredit receiving)
{
    private readonly Queue<MessageItem> _outgoing = new();
    private readonly Queue<Message> _incoming = new();

    /// <summary>True on the connecting side.</summary>
    public bool OutlivesConnection => outlivesConnection;

    /// <summary>The identity by which a router addresses the peer.</summary>
    public byte[] Identity { get; set; } = [];

    public TopicSet Subscriptions { get; } = new();

    /// <summary>True while a connection serves the pipe.</summary>
    public bool IsAttached { get; set; }

    /// <summary>True once the pipe accepts no more messages in either direction.</summary>
    public bool HasEnded { get; set; }

    /// <summary>Aborts the connection that serves the pipe.</summary>
    public Action? Cut { get; set; }

    /// <summary>Wakes the task that writes to the connection.</summary>
    public AsyncSignal OutgoingReady { get; } = new();

    /// <summary>Wakes the task that reads from the connection.</summary>
    public AsyncSignal IncomingRoom { get; } = new();

    public bool HasSendRoom => !HasEnded && sending.HasRoom;

    public bool HasReceiveRoom => receiving.HasRoom;

    public bool HasIncoming => _incoming.Count > 0;

    public void Send(MessageItem item)
    {
        _outgoing.Enqueue(item);
        sending.Add();
        if (_outgoing.Count == 1)
        {
            OutgoingReady.Set();
        }
    }

    public bool TryTakeOutgoing(out MessageItem item)
    {
        if (!_outgoing.TryDequeue(out item))
        {
            return false;
        }

        sending.Take();
        return true;
    }

    public void Arrived(Message message)
    {
        _incoming.Enqueue(message);
        receiving.Add();
    }

    public Message Receive()
    {
        Message message = _incoming.Dequeue();
        receiving.Take();
        IncomingRoom.Set();
        return message;
    }

    /// <summary>Discards the unsent items and returns their number.</summary>
    public int DropOutgoing()
    {
        int count = _outgoing.Count;
        _outgoing.Clear();
        sending.Clear();
        return count;
    }
}
