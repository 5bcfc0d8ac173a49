using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Messaging;

/// <summary>
/// A socket of one pattern, with any number of peers. One task may send and one may receive at a time; any task may dispose it. Connections
/// are established and re-established in the background. Messages from one peer arrive in order, intact and at most once; those in flight
/// when a connection breaks are lost silently. Queued outgoing messages survive a lost connection on the connecting side, but not on the
/// binding side. Disposal is idempotent, takes bounded time, drops unsent messages, and ends pending calls with <see
/// cref="ObjectDisposedException"/>.
/// </summary>
public interface IMessageSocket : IAsyncDisposable
{
    /// <summary>The socket's pattern.</summary>
    MessageSocketKind Kind { get; }

    /// <summary>Accepts peers at an address; port 0 selects any free port. May be called for several addresses.</summary>
    /// <returns>The address in use.</returns>
    /// <exception cref="NetworkException">The address is in use or is not local.</exception>
    ValueTask<NetworkAddress> BindAsync(NetworkAddress address, CancellationToken cancellationToken);

    /// <summary>
    /// Connects to a peer in the background, and reconnects for the lifetime of the socket. The peer need not be listening yet. May be
    /// called for several addresses.
    /// </summary>
    ValueTask ConnectAsync(NetworkAddress address, CancellationToken cancellationToken);

    /// <summary>
    /// Sends a message. Dealer and push sockets wait for a peer with room; publishers and routers never wait. A router sends to the
    /// identity in the first frame.
    /// </summary>
    /// <exception cref="InvalidOperationException">The pattern does not send.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; the message was not taken.</exception>
    ValueTask<SendOutcome> SendAsync(Message message, CancellationToken cancellationToken);

    /// <summary>Sends a message if that is possible without waiting for room.</summary>
    /// <inheritdoc cref="SendAsync"/>
    ValueTask<SendOutcome> TrySendAsync(Message message, CancellationToken cancellationToken);

    /// <summary>Receives the next message, serving peers round-robin. A router prepends the sender's identity.</summary>
    /// <exception cref="InvalidOperationException">The pattern does not receive.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled; no message is lost.</exception>
    ValueTask<Message> ReceiveAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Subscribes, at every current and future publisher, to messages whose first frame starts with the topic. An empty topic matches all
    /// messages.
    /// </summary>
    /// <exception cref="InvalidOperationException">Not a subscriber.</exception>
    ValueTask SubscribeAsync(ReadOnlyMemory<byte> topic, CancellationToken cancellationToken);

    /// <summary>Undoes one <see cref="SubscribeAsync"/>. Messages in flight may still arrive.</summary>
    /// <exception cref="InvalidOperationException">Not a subscriber.</exception>
    ValueTask UnsubscribeAsync(ReadOnlyMemory<byte> topic, CancellationToken cancellationToken);
}
